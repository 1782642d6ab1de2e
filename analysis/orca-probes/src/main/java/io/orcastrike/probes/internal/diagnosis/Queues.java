package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.Averages.sum;
import static io.orcastrike.probes.internal.diagnosis.Cutoffs.HALF;
import static io.orcastrike.probes.internal.diagnosis.Cutoffs.NOTABLE;
import static java.util.Comparator.comparingDouble;

import io.orcastrike.probes.internal.diagnosis.SlowSeconds.Second;
import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.ThreadDump;
import io.orcastrike.result.Finding;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetSeries;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The series that count waiting requests: queues, and calls to other services. */
final class Queues {
  /** A queue that grew by fewer requests may have grown by chance. */
  private static final double MIN_GROWTH = 1;

  /** A shorter queue may stand still without being full. */
  private static final double MIN_FULL = 5;

  /** A number of our requests is at most this many times those in flight. */
  private static final double MAX_OF_REQUESTS = 1.5;

  private final SlowSeconds seconds;
  private final SlowRequests slowRequests;
  private final List<TargetSeries> series;
  private final List<Evidence> evidence;

  /**
   * A series with one name, in all sources together.
   *
   * @param fullest the series in the source where it grew most
   * @param length its length in the slow seconds
   * @param growth by how much it grew
   * @param isFull whether it grew to a level at which it then stood still
   */
  record Queue(
      Evidence fullest,
      double length,
      double growth,
      boolean isFull,
      Map<String, Double> bySource) {
    String description() {
      return fullest.metric().description();
    }

    Link link() {
      return new Link.Measured(fullest.metric(), length);
    }

    boolean isForConnections() {
      return fullest.metric().cause() == Finding.Kind.CONNECTION_POOL;
    }
  }

  Queues(List<TargetSeries> series, List<Evidence> evidence, SlowSeconds seconds) {
    this.seconds = seconds;
    this.slowRequests = new SlowRequests(seconds);
    this.series = series;
    this.evidence = evidence;
  }

  /**
   * Returns the queue that grew most.
   *
   * @param threads how many threads the dumps show waiting for a pool. They are not counted again
   */
  Optional<Queue> largest(double threads, Predicate<Queue> selected) {
    return queues(each -> !each.isCalls() && !isBacklog(each), 1)
        .map(
            it ->
                it.isForConnections() && threads > 0
                    ? new Queue(it.fullest, it.length, it.growth - threads, false, it.bySource)
                    : it)
        .filter(it -> it.growth > 0 && selected.test(it))
        .max(comparingDouble(Queue::growth));
  }

  /** Tells whether a queue of tasks is much longer than the requests in flight. */
  boolean isOversized(Queue queue) {
    return !queue.isForConnections() && queue.growth > MAX_OF_REQUESTS * slowRequests.waiting();
  }

  /** Tells whether the service has a queue of other work, which may be what keeps a pool busy. */
  boolean hasBacklog() {
    return queues(each -> !each.isCalls() && isBacklog(each), 1).findAny().isPresent();
  }

  /**
   * A queue of our requests cannot keep growing unless the requests in flight do. That holds until
   * requests fail, since the service may keep those that the client has given up.
   */
  private boolean isBacklog(Evidence queue) {
    return queue.trend() >= 2
        && Averages.trend(seconds.slow(), Second::waiting) < 1.5
        && !slowRequests.hasFailures();
  }

  /** Tells whether the metrics show that the server would have given any request a thread. */
  boolean hasSpareThreads() {
    return evidence.stream()
            .filter(
                each ->
                    each.metric().kind() == TargetMetric.Kind.SHARE
                        && each.metric().cause() == Finding.Kind.THREAD_POOL)
            .mapToDouble(Evidence::slow)
            .max()
            .orElse(1)
        < HALF;
  }

  /** Returns the calls that grew most. A higher load makes more calls even if none is slower. */
  Optional<Queue> largestCalls() {
    return queues(Evidence::isCalls, slowRequests.throughputRatio())
        .max(comparingDouble(Queue::growth));
  }

  private Stream<Queue> queues(Predicate<Evidence> selected, double moreLoad) {
    Map<String, Evidence> fullest = new LinkedHashMap<>();
    evidence.stream()
        .filter(each -> countsRequests(each.metric()) && selected.test(each) && grew(each))
        .sorted(comparingDouble(each -> -each.excess()))
        .forEach(each -> fullest.putIfAbsent(each.metric().name(), each));
    return fullest.values().stream()
        .map(
            first -> {
              Map<String, Double> growths =
                  first.inAllSources(
                      evidence, each -> grew(each) ? each.slow() - moreLoad * each.fast() : 0);

              return new Queue(
                  first,
                  sum(first.inAllSources(evidence, Evidence::slow)),
                  sum(growths),
                  first.standsStill() && first.rose(MIN_FULL),
                  growths);
            });
  }

  /** The series of the thread dumps are left out, since the dumps themselves say more. */
  private static boolean countsRequests(TargetMetric metric) {
    return metric.kind().isDelay()
        && metric.kind() != TargetMetric.Kind.PAUSED
        && !Conditions.includes(metric)
        && Stream.of(Activity.values())
            .noneMatch(each -> each.metric(metric.source()).equals(metric));
  }

  /**
   * Tells whether a number grew with the slowness. A run that was never fast cannot show that. Then
   * a number counts unless it is too large to be a number of our requests, or too small to matter.
   */
  private boolean grew(Evidence number) {
    return number.rose(MIN_GROWTH)
        || (number.slow() > Math.max(2 * number.fast(), NOTABLE * slowRequests.delayed())
            && number.slow() <= MAX_OF_REQUESTS * slowRequests.waiting());
  }

  CandidateFinding candidate(Queue queue, double share) {
    TargetMetric metric = queue.fullest.metric();
    OptionalDouble users =
        evidence.stream()
            .filter(each -> countsUsers(each.metric(), metric.resource()))
            .filter(each -> each.metric().source().equals(metric.source()))
            .mapToDouble(Evidence::slow)
            .findFirst();
    return new CandidateFinding(new Link.Measured(metric, queue.length, users), share)
        .on(queue.bySource);
  }

  /**
   * Returns the most that the awaited pool lent in any slow second; 0 if that is unknown. Threads
   * wait only while the pool is at its peak, which an average would hide.
   */
  double mostInUse(Threads waiting, List<ThreadDump> dumps) {
    String pool = of(waiting, dumps).map(TargetMetric::resource).orElse(waiting.resource());
    IntPredicate isSlow = seconds.isSlow();
    return series.stream()
        .filter(one -> countsUsers(one.metric(), pool))
        .flatMap(one -> one.points().stream())
        .filter(point -> isSlow.test(point.fromSecond()))
        .mapToDouble(TargetSeries.Point::max)
        .max()
        .orElse(0);
  }

  private static boolean countsUsers(TargetMetric metric, String pool) {
    return metric.kind() == TargetMetric.Kind.NUMBER
        && !pool.isEmpty()
        && metric.resource().equals(pool);
  }

  /**
   * Returns the metric that counts the threads that wait for a pool. The dumps may know a
   * database's pool only by its class, so the names may differ if each side shows a wait for just
   * one pool.
   */
  Optional<TargetMetric> of(Threads waiting, List<ThreadDump> dumps) {
    List<Evidence> pools =
        evidence.stream()
            .filter(each -> countsRequests(each.metric()))
            .filter(each -> each.metric().cause() == Finding.Kind.CONNECTION_POOL)
            .toList();
    List<TargetMetric> awaited =
        pools.stream().filter(each -> each.slow() >= MIN_GROWTH).map(Evidence::metric).toList();
    boolean isOnlyPool =
        waiting.activity() == Activity.POOL
            && awaited.stream().map(TargetMetric::resource).distinct().count() == 1
            && dumps.stream().flatMap(dump -> dump.users().keySet().stream()).distinct().count()
                == 1;
    return pools.stream()
        .map(Evidence::metric)
        .filter(each -> each.resource().equals(waiting.resource()))
        .findFirst()
        .or(() -> isOnlyPool ? awaited.stream().findFirst() : Optional.empty());
  }
}
