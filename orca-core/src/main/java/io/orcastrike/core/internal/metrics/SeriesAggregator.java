package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.DistributionBuilder;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/**
 * The sum of one series: of its calls on a drone, or of its parts over drones and time.
 *
 * <p>Used by one thread at a time.
 */
public final class SeriesAggregator {
  /** The order in which series are sent. */
  static final Comparator<SeriesKey> ORDER =
      Comparator.comparing(SeriesKey::workload)
          .thenComparing(SeriesKey::scenario)
          .thenComparing(SeriesKey::step)
          .thenComparing(SeriesKey::parent)
          .thenComparing(SeriesKey::kind)
          .thenComparing(SeriesKey::outcome)
          .thenComparing(SeriesKey::warmUp);

  private final SeriesKey key;
  private final DistributionBuilder times = new DistributionBuilder();

  /** Each count is an array of one, so that a call allocates nothing. */
  private final Map<String, long[]> statuses = new HashMap<>();

  private long pausedMicros;
  private long duringLoad;
  private long afterLoad;
  private long timeouts;
  private long sentBytes;
  private long receivedBytes;
  private long waits;
  private long triggerMicros;
  private long sharedLogins;

  /** When something ended. */
  public enum Ended {
    IN_WARM_UP,
    DURING_LOAD,
    AFTER_LOAD
  }

  public SeriesAggregator(SeriesKey key) {
    this.key = key;
  }

  /** Adds one call. */
  public void record(long micros, long paused, Ended ended, Reply reply) {
    times.record(micros);
    pausedMicros += paused;
    duringLoad += ended == Ended.DURING_LOAD ? 1 : 0;
    afterLoad += ended == Ended.AFTER_LOAD ? 1 : 0;
    timeouts += reply.timedOut() ? 1 : 0;
    sentBytes += reply.sentBytes();
    receivedBytes += reply.receivedBytes();
    waits += reply.triggerMicros().isPresent() ? 1 : 0;
    triggerMicros += reply.triggerMicros().orElse(0);
    sharedLogins += reply.isSharedLogin() ? 1 : 0;
    if (!reply.status().isEmpty()) {
      count(reply.status(), 1);
    }
  }

  public void add(SeriesStats part) {
    times.add(part.times());
    addCounts(part);
  }

  /** Adds a part without its times. */
  void addCounts(SeriesStats part) {
    pausedMicros += part.pausedMicros();
    duringLoad += part.duringLoad();
    afterLoad += part.afterLoad();
    timeouts += part.timeouts();
    sentBytes += part.sentBytes();
    receivedBytes += part.receivedBytes();
    waits += part.waits();
    triggerMicros += part.triggerMicros();
    sharedLogins += part.sharedLogins();
    part.statuses().forEach(this::count);
  }

  private void count(String status, long count) {
    statuses.computeIfAbsent(status, _ -> new long[1])[0] += count;
  }

  public DistributionBuilder times() {
    return times;
  }

  long triggerMicros() {
    return triggerMicros;
  }

  long sharedLogins() {
    return sharedLogins;
  }

  public SeriesStats build() {
    Map<String, Long> counts = new HashMap<>();
    statuses.forEach((status, count) -> counts.put(status, count[0]));
    return SeriesStatsBuilder.builder()
        .key(key)
        .times(times.build())
        .pausedMicros(pausedMicros)
        .duringLoad(duringLoad)
        .afterLoad(afterLoad)
        .timeouts(timeouts)
        .statuses(counts)
        .sentBytes(sentBytes)
        .receivedBytes(receivedBytes)
        .waits(waits)
        .triggerMicros(triggerMicros)
        .sharedLogins(sharedLogins)
        .build();
  }

  /** Returns the sum and begins anew, with the same memory. */
  public SeriesStats take() {
    SeriesStats taken = build();
    times.clear();
    statuses.clear();
    pausedMicros = 0;
    duringLoad = 0;
    afterLoad = 0;
    timeouts = 0;
    sentBytes = 0;
    receivedBytes = 0;
    waits = 0;
    triggerMicros = 0;
    sharedLogins = 0;
    return taken;
  }
}
