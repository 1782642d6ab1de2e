package io.orcastrike.benchmarks.diagnosis;

import static io.orcastrike.result.Finding.Kind.CONNECTION_LEAK;
import static io.orcastrike.result.Finding.Kind.CONNECTION_POOL;
import static io.orcastrike.result.Finding.Kind.CPU;
import static io.orcastrike.result.Finding.Kind.CPU_CONTENTION;
import static io.orcastrike.result.Finding.Kind.DATABASE_LOCK;
import static io.orcastrike.result.Finding.Kind.DEADLOCK;
import static io.orcastrike.result.Finding.Kind.FUTURE;
import static io.orcastrike.result.Finding.Kind.GARBAGE_COLLECTION;
import static io.orcastrike.result.Finding.Kind.HEAP;
import static io.orcastrike.result.Finding.Kind.HTTP_CALL;
import static io.orcastrike.result.Finding.Kind.LOCK;
import static io.orcastrike.result.Finding.Kind.LOGGING;
import static io.orcastrike.result.Finding.Kind.NETWORK_IO;
import static io.orcastrike.result.Finding.Kind.SLEEP;
import static io.orcastrike.result.Finding.Kind.STATEMENT;
import static io.orcastrike.result.Finding.Kind.THREAD_POOL;

import io.orcastrike.benchmarks.diagnosis.app.BoxOffice;
import io.orcastrike.benchmarks.diagnosis.faults.Fault;
import io.orcastrike.benchmarks.diagnosis.faults.Site;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Finding.Kind;
import io.orcastrike.result.Profile.CodePlace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** How the findings of a run compare with what was planted. The README defines each. */
enum Outcome {
  TRUE,
  MISLEADING,
  ABSENT,
  NOT_SLOW,
  QUIET,
  FALSE_ALARM,
  NOT_PASSED;

  private static final String APP = BoxOffice.class.getPackageName() + ".";

  /** Judges a finding of a slow run by its fields. */
  static Outcome of(Fault fault, Site site, Finding finding) throws IOException {
    Optional<String> method = finding.method().filter(name -> name.startsWith(APP));
    if (finding.handler().equals(Optional.of(APP + "BoxOffice.export"))) {
      return MISLEADING;
    }
    Kind kind = finding.kind();
    if (isSymptom(fault, kind, method.orElse(""))) {
      return ABSENT;
    }
    boolean rightKind = kinds(fault).contains(kind);
    if (method.isEmpty()) {
      return rightKind ? withoutMethod(fault, finding) : MISLEADING;
    }
    if (!method.get().equals(APP + site) || !isPlantedLine(site, finding)) {
      return MISLEADING;
    }
    if (rightKind) {
      return TRUE;
    }
    return kind == CONNECTION_LEAK || fault == Fault.BUSY_MACHINE ? MISLEADING : ABSENT;
  }

  /** Returns the kinds that describe a fault correctly. */
  private static Set<Kind> kinds(Fault fault) {
    return switch (fault) {
      case NONE -> Set.of();
      case N_PLUS_ONE -> Set.of(NETWORK_IO, STATEMENT, CPU);
      case SLOW_QUERY, MISSING_INDEX -> Set.of(NETWORK_IO, STATEMENT);
      case LOCKED_TABLE, ROW_LOCK, IDLE_TRANSACTION ->
          Set.of(NETWORK_IO, DATABASE_LOCK, CONNECTION_POOL);
      case SMALL_POOL, BACKGROUND_JOB, SECOND_CONNECTION -> Set.of(CONNECTION_POOL);
      case CONNECTION_LEAK -> Set.of(CONNECTION_LEAK);
      case MONITOR, REENTRANT_LOCK -> Set.of(LOCK);
      case DEADLOCK -> Set.of(DEADLOCK);
      case FULL_HEAP -> Set.of(HEAP, GARBAGE_COLLECTION);
      case FULL_THREAD_POOL -> Set.of(THREAD_POOL, HTTP_CALL);
      case EXCEPTIONS, COMPUTATION -> Set.of(CPU);
      case DOWNSTREAM -> Set.of(HTTP_CALL);
      case BACKOFF -> Set.of(SLEEP);
      case FUTURE, ASYNC -> Set.of(THREAD_POOL, FUTURE);
      case BUSY_MACHINE -> Set.of(CPU_CONTENTION);
      case SLOW_LOGGING -> Set.of(LOGGING);
    };
  }

  /** Returns whether a finding says correctly where requests wait, but not why. */
  private static boolean isSymptom(Fault fault, Kind kind, String method) {
    return switch (fault) {
      case FUTURE -> kind == FUTURE && method.equals(APP + Site.ISSUE);
      case CONNECTION_LEAK -> kind == CONNECTION_POOL && method.isEmpty();
      default -> false;
    };
  }

  /** Some faults are found without a method: by their kind, their pool or their statement. */
  private static Outcome withoutMethod(Fault fault, Finding finding) {
    String resource = finding.resource().orElse("").toLowerCase(Locale.ROOT);
    boolean found =
        switch (fault) {
          case SMALL_POOL, CONNECTION_LEAK, FULL_HEAP, BUSY_MACHINE, SLOW_LOGGING -> true;
          case FULL_THREAD_POOL -> finding.kind() == THREAD_POOL && !resource.contains("mail");
          case ASYNC -> resource.contains("mail");
          case N_PLUS_ONE -> resource.contains("select * from event");
          case SLOW_QUERY -> resource.contains("pg_sleep");
          case MISSING_INDEX -> resource.contains("from customer");
          case LOCKED_TABLE -> resource.contains("exchange_rate");
          case ROW_LOCK, IDLE_TRANSACTION -> resource.contains("sales");
          default -> false;
        };
    if (found) {
      return TRUE;
    }
    boolean anotherStatement = resource.matches("(?s)(select|insert|update) .*");
    boolean anotherPool = resource.matches(".*(mail|tomcat|http-nio).*");
    return anotherStatement || anotherPool ? MISLEADING : ABSENT;
  }

  /** Returns the first row, from 1, that has the planted line as place or holder; 0 if none has. */
  static int row(Site site, List<CodePlace> places) throws IOException {
    String label = site + " (line " + (site == Site.SETTLE ? "" : plantedLine(site) + ")");
    for (int i = 0; i < places.size(); i++) {
      CodePlace place = places.get(i);
      if (place.label().startsWith(label) || place.holder().orElse("").startsWith(label)) {
        return i + 1;
      }
    }
    return 0;
  }

  /** Any line of the job holds its connection. */
  private static boolean isPlantedLine(Site site, Finding finding) throws IOException {
    return finding.line().isEmpty()
        || site == Site.SETTLE
        || finding.line().getAsLong() == plantedLine(site);
  }

  /** Looks the line up in the source. */
  private static int plantedLine(Site site) throws IOException {
    String type = APP + site.toString().substring(0, site.toString().indexOf('.'));
    Path sources = BoxOfficeProcess.classes().resolve("../../src/main/java");
    List<String> lines = Files.readAllLines(sources.resolve(type.replace('.', '/') + ".java"));
    return 1 + lines.indexOf("    faults.pass(Site." + site.name() + ");");
  }
}
