package io.orcastrike.benchmarks.diagnosis;

import io.orcastrike.api.Parameters;
import io.orcastrike.benchmarks.diagnosis.Draw.Trait;
import io.orcastrike.benchmarks.diagnosis.app.BoxOffice;
import io.orcastrike.benchmarks.diagnosis.faults.Fault;
import io.orcastrike.benchmarks.diagnosis.faults.Faults;
import io.orcastrike.benchmarks.diagnosis.faults.Postgres;
import io.orcastrike.core.Orca;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.junit.LoadTestRunner;
import io.orcastrike.probes.JvmProbe;
import io.orcastrike.probes.PostgresProbe;
import io.orcastrike.probes.PrometheusProbe;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Profile.CodePlace;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/** Runs draws, each against a new process and database, and judges findings and tables. */
final class Judge {
  /** These belong in the line on garbage collection and processors, wherever that is. */
  private static final Set<Fault> CONDITIONS = Set.of(Fault.FULL_HEAP, Fault.BUSY_MACHINE);

  private static final Set<Finding.Kind> OF_CONDITIONS =
      Set.of(Finding.Kind.HEAP, Finding.Kind.GARBAGE_COLLECTION, Finding.Kind.CPU_CONTENTION);

  /** No thread need be seen at the line of these. */
  private static final Set<Fault> WITHOUT_LINE =
      Set.of(
          Fault.NONE, Fault.FULL_HEAP, Fault.BUSY_MACHINE, Fault.SMALL_POOL, Fault.CONNECTION_LEAK);

  private Judge() {}

  /** Takes arguments such as {@code seed=1000}; the README lists them. */
  public static void main(String[] arguments) throws Exception {
    Map<String, String> values = new HashMap<>();
    for (String argument : arguments) {
      String[] parts = argument.split("=", 2);
      values.put(parts[0], parts[parts.length - 1]);
    }
    Parameters given = Parameters.of(values);
    long seed = Long.parseLong(given.text("seed"));
    String named = given.text("kinds", "");
    List<Fault> kinds =
        named.isEmpty()
            ? Draw.faults()
            : Stream.of(named.split(",")).map(kind -> Faults.named(kind, Fault.values())).toList();
    List<Draw> draws = new ArrayList<>();
    for (int i = 0; i < given.integer("faulty", kinds.size()); i++, seed++) {
      draws.add(Draw.of(seed, kinds.get(i % kinds.size())));
    }
    for (int i = 0; i < given.integer("healthy", named.isEmpty() ? 6 : 0); i++, seed++) {
      draws.add(Draw.of(seed, Fault.NONE));
    }
    Duration duration = given.duration("duration", Duration.ofSeconds(15));
    int parallel = given.integer("parallel", 1);
    if (!given.asked().containsAll(values.keySet())) {
      throw new IllegalArgumentException("unknown argument; use " + given.asked());
    }
    judge(draws, duration, parallel);
  }

  /** Prints a line as each draw ends, and then the totals. */
  static List<Outcome> judge(List<Draw> draws, Duration duration, int parallel) throws Exception {
    List<Outcome> outcomes = new ArrayList<>();
    List<Integer> rows = new CopyOnWriteArrayList<>();
    try (Postgres postgres = Postgres.start();
        ExecutorService threads = Executors.newFixedThreadPool(parallel)) {
      List<Callable<Outcome>> tasks = new ArrayList<>();
      draws.forEach(draw -> tasks.add(() -> judge(draw, run(draw, duration, postgres), rows)));
      for (Future<Outcome> outcome : threads.invokeAll(tasks)) {
        outcomes.add(outcome.get());
      }
    }
    List<String> totals =
        Stream.of(Outcome.values())
            .map(it -> Collections.frequency(outcomes, it) + " " + it)
            .toList();
    System.out.println(draws.size() + " draws: " + String.join(", ", totals));
    long found = rows.stream().filter(row -> row >= 1 && row <= 3).count();
    System.out.println("planted line in the first three rows: " + found + " of " + rows.size());
    return outcomes;
  }

  private static RunReport run(Draw draw, Duration duration, Postgres postgres) throws Exception {
    String database = postgres.createDatabase();
    try (BoxOfficeProcess target = BoxOfficeProcess.start(draw, database)) {
      return LoadTestRunner.run(
          Orca.test(BoxOfficeTest::new)
              .seed(draw.seed())
              .parameter("server", target.url())
              .parameter("duration", duration.toString())
              .parameter("onset", Math.round(duration.toMillis() * draw.onset()) + "ms")
              .parameters(draw.has(Trait.TIMEOUT) ? Map.of("timeout", "2s") : Map.of())
              .parameter("exports", String.valueOf(draw.has(Trait.EXPORTS)))
              .parameter("users", String.valueOf(draw.has(Trait.USERS)))
              .maxLag(Duration.ofSeconds(5))
              .jvmWarmUp(JvmWarmUp.NONE)
              .probe(PostgresProbe.of(Postgres.asMonitor(database)))
              .probe(PrometheusProbe.of(target.url() + "/actuator/prometheus"))
              .probe(
                  JvmProbe.of(target.process().pid()).packages(BoxOffice.class.getPackageName())));
    }
  }

  /** Judges a run, and adds the row of its planted line, if it was slow and has such a line. */
  private static Outcome judge(Draw draw, RunReport report, List<Integer> rows) throws IOException {
    List<Finding> findings = report.findings();
    Optional<Finding> finding =
        findings.stream()
            .filter(
                each -> CONDITIONS.contains(draw.fault()) && OF_CONDITIONS.contains(each.kind()))
            .findFirst()
            .or(() -> findings.stream().findFirst());
    List<ThresholdResult> p95 =
        report.thresholds().stream()
            .filter(threshold -> threshold.origin() == ThresholdResult.Origin.PLAN)
            .toList();
    Fault fault = draw.fault();
    Outcome outcome;
    if (fault == Fault.NONE && report.verdict() != Verdict.PASSED) {
      outcome = Outcome.NOT_PASSED;
    } else if (fault == Fault.NONE) {
      outcome = finding.isEmpty() ? Outcome.QUIET : Outcome.FALSE_ALARM;
    } else if (p95.stream().noneMatch(it -> it.state() == ThresholdResult.State.FAILED)) {
      outcome = Outcome.NOT_SLOW;
    } else if (finding.isEmpty()) {
      outcome = Outcome.ABSENT;
    } else {
      outcome = Outcome.of(fault, fault.site(draw.site()), finding.get());
    }
    List<CodePlace> places =
        report.profiles().stream().flatMap(jvm -> jvm.places().stream()).toList();
    int row = Outcome.row(fault.site(draw.site()), places);
    if (outcome != Outcome.NOT_SLOW && !WITHOUT_LINE.contains(fault)) {
      rows.add(row);
    }
    System.out.println(
        String.join(
            " | ",
            outcome.name(),
            row == 0 ? "no row" : "row " + row,
            "seed " + draw.seed(),
            draw.toString(),
            report.verdict()
                + (p95.isEmpty()
                    ? " " + report.reasons()
                    : ", p95 " + p95.stream().map(ThresholdResult::observedText).toList()),
            finding.map(Judge::describe).orElse("no finding; warnings: " + report.warnings())));
    return outcome;
  }

  private static String describe(Finding finding) {
    return String.format(
        "%s, method %s:%s, resource %s, handler %s%n    %s",
        finding.kind(),
        finding.method().orElse("-"),
        finding.line().isPresent() ? finding.line().getAsLong() : "-",
        finding.resource().orElse("-"),
        finding.handler().orElse("-"),
        finding.text().replace("\n", "\n      "));
  }
}
