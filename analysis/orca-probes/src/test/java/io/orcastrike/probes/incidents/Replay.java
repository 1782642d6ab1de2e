package io.orcastrike.probes.incidents;

import io.orcastrike.api.Cost;
import io.orcastrike.api.Metric;
import io.orcastrike.probes.internal.diagnosis.Observations;
import io.orcastrike.probes.internal.profile.DatabaseRecorder;
import io.orcastrike.probes.internal.profile.DatabaseRecorder.Session;
import io.orcastrike.probes.internal.threads.Sampler;
import io.orcastrike.result.ProbeResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.spi.Analysis;
import io.orcastrike.spi.Probe.Recorder;
import io.orcastrike.testkit.SampleReportBuilder;
import io.orcastrike.testkit.SampleReports;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;
import javax.management.openmbean.CompositeDataSupport;

/**
 * Replays a recorded JVM to the real sampler, and a recorded database to its recorder. The series
 * that they derive replace the recorded ones.
 */
final class Replay implements Recorder {
  private final Incident incident;
  private final Observations observations = new Observations();
  private final Map<TargetMetric, Map<Integer, DoubleSummaryStatistics>> derived =
      new LinkedHashMap<>();

  /** The second of the dump that is being played, since the sampler reads the real clock. */
  private OptionalDouble dumpedAt = OptionalDouble.empty();

  private Replay(Incident incident) {
    this.incident = incident;
  }

  /**
   * Returns a report with the incident's diagnosis and costs. Its requests and its one threshold
   * are made up: the threshold fails if one on time or throughput did, or any request.
   */
  static RunReport report(Incident incident, Path temporaryFolder) throws Exception {
    Replay replay = new Replay(incident);
    for (var jvm : incident.jvms().entrySet()) {
      replay.playJvm(jvm.getValue(), new Sampler(jvm.getKey(), List.of(), replay, temporaryFolder));
    }
    incident.databases().forEach(replay::playDatabase);
    Analysis.Run run = incident.run();
    List<TargetSeries> series = replay.series();
    Analysis.Result result =
        replay.observations.analyze(
            new Analysis.Run(
                run.load(), series, run.failed(), run.waits(), run.costs(), run.countedUntil()));

    boolean passed =
        run.failed().isEmpty() && run.load().stream().allMatch(slot -> slot.failed() == 0);
    int millis = passed ? 100 : 1_000;
    SampleReportBuilder sample =
        SampleReports.builder("incident")
            .verdict(passed ? Verdict.PASSED : Verdict.FAILED)
            .succeeded("visit", 1_000, Duration.ofMillis(millis))
            .threshold(Metric.p95().below(Duration.ofMillis(500)), millis);
    result.faults().forEach(sample::fault);
    return RunReportData.toBuilder(sample.build())
        .probes(
            Stream.concat(
                    Stream.of("JvmProbe"),
                    incident.databases().keySet().stream().map(_ -> "PostgresProbe"))
                .map(type -> new ProbeResult(type, true))
                .toList())
        .costs(run.costs())
        .targetSeries(series)
        .findings(result.findings())
        .requestLocations(result.requestLocations())
        .profiles(result.profiles())
        .statements(result.statements())
        .build();
  }

  private void playJvm(Incident.Jvm jvm, Sampler sampler) throws Exception {
    for (Incident.Dump dump : jvm.dumps()) {
      dumpedAt = OptionalDouble.of(dump.second());
      sampler.run(server(dump), dump.processors(), new CountDownLatch(0)); // takes one dump
    }
    dumpedAt = OptionalDouble.empty();
    jvm.pauses().forEach(it -> sampler.paused(time(it.second()), Duration.ofNanos(it.nanos())));
    jvm.pinnings()
        .forEach(it -> sampler.pinned(time(it.second()), it.site(), Duration.ofNanos(it.nanos())));
  }

  private MBeanServerConnection server(Incident.Dump dump) {
    return Operations.intercept(
        ManagementFactory.getPlatformMBeanServer(),
        (operation, parameters, _) ->
            switch (operation) {
              case "threadPrint" -> incident.texts().text(dump.platform());
              case "threadDumpToFile" ->
                  dump.virtual().isEmpty()
                      ? ""
                      : Files.writeString(
                          Operations.file(parameters), incident.texts().text(dump.virtual()));
              case "getThreadInfo" -> {
                List<CompositeData> infos = new ArrayList<>();
                for (long waiter : (long[]) parameters[0]) {
                  infos.add(waitingFor(dump.owners().getOrDefault(waiter, -1L)));
                }
                yield infos.toArray(CompositeData[]::new);
              }
              default -> throw new IOException(operation + " was not recorded");
            });
  }

  /** Only a JVM can create a thread's description, so this alters that of the current thread. */
  private static CompositeData waitingFor(long owner) throws JMException {
    var own =
        (CompositeData)
            ManagementFactory.getPlatformMBeanServer()
                .invoke(
                    new ObjectName(ManagementFactory.THREAD_MXBEAN_NAME),
                    "getThreadInfo",
                    new Object[] {Thread.currentThread().threadId()},
                    new String[] {"long"});
    Map<String, Object> items = new HashMap<>();
    own.getCompositeType().keySet().forEach(key -> items.put(key, own.get(key)));
    items.put("lockOwnerId", owner);
    return new CompositeDataSupport(own.getCompositeType(), items);
  }

  private void playDatabase(String source, Incident.Database database) {
    DatabaseRecorder recorder = observations.ofDatabase(source, this);
    database
        .executed()
        .forEach(it -> recorder.executed(time(it.from()), time(it.to()), it.statements()));
    for (Incident.Observed observed : database.observed()) {
      Map<Session, Integer> sessions = new LinkedHashMap<>();
      observed.sessions().forEach(it -> sessions.put(it.session(), it.count()));
      recorder.observed(time(observed.second()), sessions);
    }
    recorder.sized(database.tables());
  }

  private List<TargetSeries> series() {
    Map<List<String>, TargetSeries> all = new LinkedHashMap<>();
    incident
        .run()
        .series()
        .forEach(it -> all.put(List.of(it.metric().source(), it.metric().name()), it));
    derived.forEach(
        (metric, seconds) -> {
          List<TargetSeries.Point> points = new ArrayList<>();
          seconds.forEach(
              (at, values) ->
                  points.add(
                      new TargetSeries.Point(at, at + 1, values.getAverage(), values.getMax())));
          all.put(List.of(metric.source(), metric.name()), new TargetSeries(metric, points));
        });
    return List.copyOf(all.values());
  }

  private static Instant time(double second) {
    return Instant.EPOCH.plusNanos(Math.round(second * 1e9));
  }

  @Override
  public double second(Instant time) {
    return dumpedAt.orElse(Duration.between(Instant.EPOCH, time).toNanos() / 1e9);
  }

  @Override
  public void set(TargetMetric metric, Instant from, Instant to, double value) {
    double second = second(to);
    if (second >= 0 && second < incident.run().load().getLast().toSecond()) {
      derived
          .computeIfAbsent(metric, _ -> new TreeMap<>())
          .computeIfAbsent((int) second, _ -> new DoubleSummaryStatistics())
          .accept(value);
    }
  }

  @Override
  public int measuredFrom() {
    return incident.measuredFrom();
  }

  @Override
  public <A extends Analysis> A analysis(Class<A> type) {
    return type.cast(observations);
  }

  @Override
  public Set<String> required() {
    return Set.of();
  }

  @Override
  public String mask(String name) {
    return name;
  }

  @Override
  public void warn(String text) {
    throw new AssertionError(text);
  }

  // The recorded series and costs already include the rest.

  @Override
  public void add(TargetMetric metric, Instant from, Instant to, double value) {}

  @Override
  public void count(String source, String name, Instant from, Instant to, double amount) {}

  @Override
  public void sample(Cost cost, Instant time, String method, String label, double weight) {}
}
