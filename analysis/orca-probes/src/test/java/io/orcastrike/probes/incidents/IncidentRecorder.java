package io.orcastrike.probes.incidents;

import io.orcastrike.probes.internal.diagnosis.Observations;
import io.orcastrike.probes.internal.profile.DatabaseRecorder;
import io.orcastrike.probes.internal.profile.DumpRecorder;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.probes.internal.profile.ThreadDump;
import io.orcastrike.spi.Analysis;
import io.orcastrike.spi.Probe.Recorder;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ThreadInfo;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import javax.management.MBeanServerConnection;
import javax.management.openmbean.CompositeData;

/**
 * Runs Orca's command line, and writes an {@link Incident} to the file that the system property
 * {@code incident} names. The README of the recordings has the command.
 */
public final class IncidentRecorder extends Observations {
  private final Map<String, Incident.Jvm> jvms = new LinkedHashMap<>();
  private final Map<String, Incident.Database> databases = new LinkedHashMap<>();
  private final DumpTexts.Builder texts = new DumpTexts.Builder();

  /** Run after the load, which they would otherwise slow down. */
  private final Queue<Runnable> additions = new ConcurrentLinkedQueue<>();

  private int measuredFrom;

  /** Loads the class path again, with this class as the only {@link Analysis}. */
  public static void main(String[] arguments) throws Exception {
    Objects.requireNonNull(System.getProperty("incident"), "name a file with -Dincident");
    Path services =
        Files.writeString(Files.createTempFile("orca", ".txt"), IncidentRecorder.class.getName());
    services.toFile().deleteOnExit();
    List<URL> path = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      path.add(Path.of(entry).toUri().toURL());
    }
    ClassLoader loader =
        new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
          @Override
          public Enumeration<URL> findResources(String name) throws IOException {
            return name.equals("META-INF/services/" + Analysis.class.getName())
                ? Collections.enumeration(List.of(services.toUri().toURL()))
                : super.findResources(name);
          }
        };
    Thread.currentThread().setContextClassLoader(loader);
    loader
        .loadClass("io.orcastrike.cli.Main")
        .getMethod("main", String[].class)
        .invoke(null, (Object) arguments);
  }

  @Override
  public synchronized Result analyze(Run run) {
    additions.forEach(Runnable::run);
    try {
      new Incident(run, measuredFrom, jvms, databases, texts.build())
          .write(Path.of(System.getProperty("incident")));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return super.analyze(run);
  }

  @Override
  public synchronized DumpRecorder ofJvm(String source, Recorder recorder) {
    measuredFrom = recorder.measuredFrom();
    DumpRecorder next = super.ofJvm(source, recorder);
    Incident.Jvm jvm = jvms.computeIfAbsent(source, _ -> new Incident.Jvm());
    return new DumpRecorder() {
      private Replies replies = new Replies();
      private int processors;

      @Override
      public MBeanServerConnection connect(MBeanServerConnection server, int processors) {
        this.processors = processors;
        return Operations.intercept(
            server,
            (operation, parameters, original) ->
                replies.keep(operation, parameters, original.call()));
      }

      @Override
      public void dumped(Instant time, ThreadDump dump) {
        Replies last = replies;
        replies = new Replies();
        additions.add(
            () ->
                jvm.dumps()
                    .add(
                        new Incident.Dump(
                            recorder.second(time),
                            processors,
                            texts.add(last.platform),
                            texts.add(last.virtual),
                            last.owners)));
        next.dumped(time, dump);
      }

      @Override
      public void paused(Instant time, Duration pause) {
        additions.add(
            () -> jvm.pauses().add(new Incident.Pause(recorder.second(time), pause.toNanos())));
        next.paused(time, pause);
      }

      @Override
      public void pinned(Instant time, Site site, Duration duration) {
        additions.add(
            () ->
                jvm.pinnings()
                    .add(new Incident.Pinning(recorder.second(time), site, duration.toNanos())));
        next.pinned(time, site, duration);
      }
    };
  }

  @Override
  public synchronized DatabaseRecorder ofDatabase(String source, Recorder recorder) {
    measuredFrom = recorder.measuredFrom();
    DatabaseRecorder next = super.ofDatabase(source, recorder);
    Incident.Database database = databases.computeIfAbsent(source, _ -> new Incident.Database());
    return new DatabaseRecorder() {
      @Override
      public void executed(Instant from, Instant to, Map<String, Usage> statements) {
        Map<String, Usage> copy = new LinkedHashMap<>(statements);
        additions.add(
            () ->
                database
                    .executed()
                    .add(new Incident.Executed(recorder.second(from), recorder.second(to), copy)));
        next.executed(from, to, statements);
      }

      @Override
      public void observed(Instant time, Map<Session, Integer> sessions) {
        List<Incident.Sessions> copy = new ArrayList<>();
        sessions.forEach((session, count) -> copy.add(new Incident.Sessions(session, count)));
        additions.add(
            () -> database.observed().add(new Incident.Observed(recorder.second(time), copy)));
        next.observed(time, sessions);
      }

      @Override
      public void refused(Instant time) {
        next.refused(time); // becomes a series of the run
      }

      @Override
      public void unanswered(Instant from, Instant to) {
        next.unanswered(from, to); // likewise
      }

      @Override
      public void sized(Map<String, Long> tables) {
        additions.add(() -> database.tables().putAll(tables));
        next.sized(tables);
      }
    };
  }

  /** What the JVM has sent for one dump. */
  private static final class Replies {
    final Map<Long, Long> owners = new LinkedHashMap<>();
    String platform = "";
    String virtual = "";

    Object keep(String operation, Object[] parameters, Object reply) throws IOException {
      switch (operation) {
        case "threadPrint" -> platform = (String) reply;
        case "threadDumpToFile" -> {
          Path file = Operations.file(parameters);
          virtual = Files.exists(file) ? Files.readString(file) : "";
        }
        case "getThreadInfo" ->
            Stream.of((CompositeData[]) reply)
                .filter(Objects::nonNull)
                .map(ThreadInfo::from)
                .forEach(info -> owners.put(info.getThreadId(), info.getLockOwnerId()));
        default -> throw new IOException("cannot record " + operation);
      }
      return reply;
    }
  }
}
