package io.orcastrike.probes.internal.diagnosis;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;

import io.orcastrike.api.Selector;
import io.orcastrike.core.internal.probe.LoadSlotData;
import io.orcastrike.probes.internal.profile.DatabaseRecorder.Session;
import io.orcastrike.probes.internal.profile.DatabaseRecorder.Usage;
import io.orcastrike.probes.internal.profile.DumpHistory;
import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.probes.internal.profile.ThreadDump;
import io.orcastrike.probes.internal.profile.ThreadDump.Users;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Interval;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetMetric.Kind;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.result.TargetSeries.Point;
import io.orcastrike.result.internal.IntervalDataBuilder;
import io.orcastrike.spi.LoadSlot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoublePredicate;
import java.util.function.DoubleUnaryOperator;
import java.util.function.IntFunction;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A target that gets 100 requests a second for 30 s, and the series that probes would see. */
final class TargetModel {
  private static final int RATE = 100;
  private static final int SECONDS = 30;

  private final List<Request> requests = new ArrayList<>();
  private final List<TargetSeries> series = new ArrayList<>();
  private final List<DumpHistory> dumps = new ArrayList<>();
  private final List<DatabaseHistory> databases = new ArrayList<>();
  private double timeout = Double.MAX_VALUE;

  private double limit = Double.POSITIVE_INFINITY;
  private boolean hasJourneys;
  private final Map<Selector, DoublePredicate> names = new LinkedHashMap<>();
  private List<Selector> failedParts = List.of(Selector.ALL);
  private Selector failedPart = Selector.ALL;
  private DoublePredicate isInPart = _ -> false;

  private record Request(double start, double end) {}

  /** Takes the seconds that a request needs, by the time of its arrival. */
  TargetModel(DoubleUnaryOperator latency) {
    for (int i = 0; i < RATE * SECONDS; i++) {
      double start = (double) i / RATE;
      requests.add(new Request(start, start + latency.applyAsDouble(start)));
    }
  }

  /** Makes the client give up after this time, while the target keeps working. */
  TargetModel failingAfter(double seconds) {
    timeout = seconds;
    return this;
  }

  /** Makes the threshold that fails a limit on time. */
  TargetModel limitedTo(double seconds) {
    limit = seconds;
    return this;
  }

  /** Makes the requests those of 1,000 visitors, who mostly think, and outlast the run. */
  TargetModel inJourneys() {
    hasJourneys = true;
    return this;
  }

  /** Adds a wait that holds a part of the requests under way, on a limited number of threads. */
  TargetModel waiting(String source, String description, double part, int threads) {
    return series(source, Kind.WAITING, description, s -> Math.min(threads, part * underWay(s)));
  }

  /** Adds a series by second; NaN stands for no data. */
  TargetModel series(String source, Kind kind, String description, IntToDoubleFunction value) {
    return series(new TargetMetric(source, "", kind, ""), description, value);
  }

  /** The same for a metric with a cause or a resource. */
  TargetModel series(TargetMetric like, String description, IntToDoubleFunction value) {
    var metric =
        new TargetMetric(
            like.source(), description, like.kind(), description, like.cause(), like.resource());
    List<Point> points =
        IntStream.range(0, SECONDS)
            .mapToObj(s -> new Point(s, s + 1, value.applyAsDouble(s), value.applyAsDouble(s)))
            .filter(point -> !Double.isNaN(point.mean()))
            .toList();
    series.add(new TargetSeries(metric, points));
    return this;
  }

  /** Adds the outgoing HTTP calls that are under way, by second. */
  TargetModel calling(String host, IntToDoubleFunction calls) {
    series("a", Kind.PENDING, "waiting for " + host, calls);
    TargetSeries added = series.removeLast();
    series.add(new TargetSeries(added.metric().withCause(Finding.Kind.HTTP_CALL), added.points()));
    return this;
  }

  /** Adds a dump for each second, and the series that a JVM always has. */
  TargetModel threads(IntFunction<Map<SampledThread, Integer>> threads) {
    return dumps(s -> dump(threads.apply(s)));
  }

  /** Returns a dump without workers, in which those use a pool that block its waiters. */
  static ThreadDump dump(Map<SampledThread, Integer> threads) {
    Map<String, Users> users = new HashMap<>();
    threads.keySet().stream()
        .filter(thread -> thread.activity().waitsForPool())
        .collect(groupingBy(SampledThread::resource))
        .forEach(
            (pool, waiters) ->
                users.put(
                    pool,
                    new Users(
                        waiters.stream()
                            .map(SampledThread::blocker)
                            .filter(Objects::nonNull)
                            .distinct()
                            .collect(
                                toMap(holder -> holder, holder -> threads.getOrDefault(holder, 1))),
                        Map.of())));
    return new ThreadDump(threads, false, false, users, List.of());
  }

  static ThreadDump onEventLoop(Map<SampledThread, Integer> threads) {
    return new ThreadDump(threads, !threads.isEmpty(), false, Map.of(), List.of());
  }

  /** Takes the dump of a second, or of second -1, for the one before the load. */
  TargetModel dumpsFromBeforeLoad(IntFunction<ThreadDump> dump) {
    dumps(dump);
    dumps.getLast().addBeforeLoad(dump.apply(-1));
    return this;
  }

  /**
   * Gives some of the requests, by their arrival, a step whose own threshold failed. The step
   * "confirmed" is a wait for a message.
   */
  TargetModel failingIn(String step, DoublePredicate arrival) {
    failedPart = new Selector(Optional.empty(), Optional.of(step));
    failedParts = List.of(failedPart);
    isInPart = arrival;
    return this;
  }

  /** Gives some of the requests a name, by their arrival. */
  TargetModel named(String name, DoublePredicate arrival) {
    names.put(name(name), arrival);
    return this;
  }

  /** Makes the threshold that fails a limit on each request, which these names broke. */
  TargetModel failingInEachOf(String... failed) {
    failedParts = Stream.of(failed).map(TargetModel::name).toList();
    return this;
  }

  private static Selector name(String name) {
    return new Selector(Optional.empty(), Selector.Scope.EACH_REQUEST, Optional.of(name));
  }

  /** Adds the dumps of those seconds for which there is one. */
  TargetModel dumps(IntFunction<ThreadDump> dump) {
    return dumps("jvm", dump);
  }

  TargetModel dumps(String source, IntFunction<ThreadDump> dump) {
    DumpHistory history = new DumpHistory(source, text -> text);
    IntStream.range(0, SECONDS)
        .filter(s -> dump.apply(s) != null)
        .forEach(s -> history.add(s, dump.apply(s)));
    dumps.add(history);
    return series(source, Kind.NUMBER, "platform threads", _ -> 1);
  }

  /** Adds a pause by the dumps of the last JVM. */
  TargetModel pausedFor(Duration pause) {
    dumps.getLast().addPause(pause);
    return this;
  }

  /** Adds a JVM without dumps, whose threads were pinned for so many seconds at each site. */
  TargetModel pinned(String source, Map<Site, Integer> seconds) {
    DumpHistory history = new DumpHistory(source, text -> text);
    seconds.forEach((site, time) -> history.addPinned(site, Duration.ofSeconds(time)));
    dumps.add(history);
    return this;
  }

  /** Adds a sample of a database's sessions for each second, and a series that it always has. */
  TargetModel sessions(IntFunction<Map<Session, Integer>> sessions) {
    DatabaseHistory history = new DatabaseHistory("db", text -> text);
    IntStream.range(0, SECONDS).forEach(s -> history.add(s, sessions.apply(s)));
    databases.add(history);
    return series("db", Kind.NUMBER, "sessions", _ -> 1);
  }

  /** Adds what the statements of the last database used in each second. */
  TargetModel statements(Map<String, Usage> used) {
    IntStream.range(0, SECONDS).forEach(s -> databases.getLast().add(s, s + 1, used));
    return this;
  }

  Diagnosis diagnosis(boolean failed) {
    Map<Selector, Double> limits = new LinkedHashMap<>();
    failedParts.forEach(part -> limits.put(part, limit));
    return Observations.diagnose(
        IntStream.range(0, SECONDS).mapToObj(this::slot).toList(),
        series,
        dumps,
        databases,
        failed ? limits : Map.of(),
        Set.of("confirmed"));
  }

  List<Finding> findings(boolean failed) {
    return diagnosis(failed).findings();
  }

  double underWay(int second) {
    return requests.stream()
        .mapToDouble(r -> Math.max(0, Math.min(r.end, second + 1) - Math.max(r.start, second)))
        .sum();
  }

  private LoadSlot slot(int second) {
    DistributionBuilder micros = new DistributionBuilder();
    List<Double> ended =
        requests.stream()
            .map(r -> new Request(r.start, Math.min(r.end, r.start + timeout)))
            .filter(r -> (int) r.end == second)
            .map(r -> r.end - r.start)
            .toList();
    ended.forEach(took -> micros.record(Math.round(took * 1e6)));
    long failed = ended.stream().filter(took -> took > timeout - 1e-6).count();
    Interval interval =
        IntervalDataBuilder.builder()
            .fromSecond(second)
            .toSecond(second + 1)
            .startedIterations(hasJourneys ? 10 : RATE)
            .succeededIterations(hasJourneys ? 0 : ended.size() - failed)
            .failedIterations(hasJourneys ? 0 : failed)
            .failedRequests(failed)
            .users(hasJourneys ? 1_000 : 0)
            .iterationTimesMicros(Distribution.EMPTY)
            .requestTimesMicros(Distribution.EMPTY)
            .build();
    Map<Selector, Distribution> parts = new HashMap<>();
    parts.put(failedPart, times(second, isInPart));
    names.forEach((name, arrival) -> parts.put(name, times(second, arrival)));
    return LoadSlotData.of(interval, micros.build(), 0, parts);
  }

  private Distribution times(int second, DoublePredicate arrival) {
    DistributionBuilder part = new DistributionBuilder();
    requests.stream()
        .filter(r -> (int) r.end == second && arrival.test(r.start))
        .forEach(r -> part.record(Math.round((r.end - r.start) * 1e6)));
    return part.build();
  }
}
