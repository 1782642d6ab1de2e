package io.orcastrike.core.internal.leader;

import io.orcastrike.api.internal.Durations;
import io.orcastrike.core.internal.ledger.Writes;
import io.orcastrike.core.internal.metrics.Departures;
import io.orcastrike.core.internal.metrics.MetricLimits;
import io.orcastrike.core.internal.metrics.MetricsChecksum;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.SeriesStats;
import io.orcastrike.core.internal.metrics.StepOrder;
import io.orcastrike.core.internal.metrics.Unfinished;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DroneHealth;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.SlowIteration;
import io.orcastrike.result.internal.ErrorGroupData;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that a drone's message is plausible at a given time in the run. Each method throws {@link
 * IllegalArgumentException} for impossible values.
 *
 * <p>Used by one thread at a time, for one message.
 */
final class MessageLimits {
  /** In milliseconds, this is three days of a million users. */
  private static final long MAX_SUM = 1L << 48;

  private static final long SECOND = 1_000_000_000L;

  /** The tolerated clock offset between leader and drone, followed by the tolerated drift. */
  private static final long APART = 5 * SECOND;

  private static final long DRIFT = 1_000;

  /** Limits the counts in one message, so that sums do not overflow in a long run. */
  private static final long MAX_COUNTED = 10_000_000_000L;

  /**
   * The maximum batches per second of a run, followed by the backlog allowed after a transport
   * outage.
   */
  private static final int MAX_BATCHES = 64;

  private static final int MAX_SECONDS_HELD = 120;

  private static final int FEW = 100;
  private static final int MAX_NAME_LENGTH = 500;
  private static final int MAX_TEXT_LENGTH = 4_000;

  private final PlanNames names;
  private final long latestNanos;
  private long counted;

  /**
   * Creates the limits for one message.
   *
   * @param elapsedNanos since T0, by the leader's clock
   */
  MessageLimits(PlanNames names, long elapsedNanos) {
    this.names = names;
    this.latestNanos = Math.max(0, elapsedNanos) * (DRIFT + 1) / DRIFT + APART;
  }

  void check(Message.DroneHeartbeat heartbeat) {
    long elapsed = heartbeat.elapsedNanos();
    rule(elapsed <= latestNanos, "elapsedNanos", latestNanos, elapsed);
    heartbeat.finished().forEach(names::requireWorkload);
  }

  void check(Message.Batch batch) {
    long max = MAX_BATCHES * (latestNanos / SECOND + MAX_SECONDS_HELD);
    rule(batch.number() >= 1 && batch.number() <= max, "batch number", max, batch.number());
    rule(
        batch.oldestHeld() >= 1 && batch.oldestHeld() <= batch.number(),
        "oldest buffered batch",
        batch.number(),
        batch.oldestHeld());
    if (batch.snapshot() != null) {
      check(batch.snapshot());
    }
    if (batch.last() != null) {
      check(batch.last());
    }
  }

  private void check(MetricsSnapshot snapshot) {
    long latest = Math.ceilDiv(latestNanos, SECOND);
    rule(snapshot.to() <= latest, "snapshot end", latest, snapshot.to());
    snapshot.workloads().forEach(this::check);
    snapshot.series().forEach(this::check);
    snapshot.unfinished().forEach(this::check);
    snapshot.journeys().forEach(this::check);
    for (MetricsSnapshot.LongestSuccess longest : snapshot.longest()) {
      names.requireScenario(longest.workload(), longest.scenario());
      micros("longest successful iteration", longest.micros());
    }
    for (CheckResult check : snapshot.checks()) {
      names.requireScenario(check.scenario());
      text("check name", check.name(), MAX_NAME_LENGTH);
      count("check count", check.passed(), check.failed());
      upTo("checks of failed requests", check.failedWithRequest().orElseThrow(), check.failed());
    }
    for (MetricsSnapshot.Connections connections : snapshot.connections()) {
      names.requireScenario(connections.scenario());
      text("protocol", connections.event().protocol(), MAX_NAME_LENGTH);
      text("reason", connections.event().reason(), MAX_NAME_LENGTH);
      count("connections", connections.count());
      sum("time of connections", connections.openMicros());
    }
    snapshot.redirects().forEach(this::check);
    snapshot.counters().forEach(counter -> text("counter name", counter.name(), MAX_NAME_LENGTH));
    snapshot
        .distributions()
        .forEach(value -> text("distribution name", value.name(), MAX_NAME_LENGTH));
    snapshot.errors().forEach(this::check);
    snapshot.slowest().forEach(this::check);
    check(snapshot.writes(), latest);
    check(snapshot.drone());
  }

  /** Ranges must not overlap within a message, which bounds the work of merging it. */
  private void check(List<Writes> parts, long latestSecond) {
    Map<String, Long> ends = new HashMap<>();
    for (Writes writes : parts) {
      names.requireLedger(writes.ledger());
      upTo("second of a write", writes.second(), latestSecond);
      String key = writes.kind() + " " + writes.ledger();
      for (Writes.Range range : writes.ranges()) {
        if (range.from() < ends.getOrDefault(key, 0L) || range.to() <= range.from()) {
          throw new IllegalArgumentException("ranges of writes must be ascending, was " + range);
        }
        ends.put(key, range.to());
      }
    }
  }

  private void check(MetricsSnapshot.WorkloadCounts load) {
    names.requireWorkload(load.workload());
    count("iterations", load.planned(), load.started());
    count(
        "dropped iterations",
        load.dropped().limit(),
        load.dropped().generator(),
        load.dropped().late());
  }

  private void check(SeriesStats series) {
    names.requireScenario(series.key().workload(), series.key().scenario());
    text("step name", series.key().step(), MAX_NAME_LENGTH);
    text("step name", series.key().parent(), MAX_NAME_LENGTH);
    long count = series.count();
    count("series count", count);
    upTo("duringLoad", series.duringLoad(), count);
    upTo("afterLoad", series.afterLoad(), count - series.duringLoad());
    upTo("timeouts", series.timeouts(), count);
    upTo("statuses", series.statuses().size(), SeriesStats.MAX_STATUSES + 1);
    series.statuses().keySet().forEach(status -> text("status", status, MAX_NAME_LENGTH));
    series.statuses().values().forEach(times -> upTo("status count", times, count));
    upTo("status count", series.statuses().values().stream().reduce(0L, Long::sum), count);
    sum("bytes", series.sentBytes(), series.receivedBytes());
    totalTime("pausedMicros", series.pausedMicros(), count);
    upTo("waits", series.waits(), count);
    upTo("sharedLogins", series.sharedLogins(), count);
    totalTime("triggerMicros", series.triggerMicros(), series.waits());
    if (series.key().isIteration() || series.key().kind() == SeriesKey.Kind.UNTIMED) {
      text("step name", series.key().step(), 0);
    }
    if (!series.key().isNamed()) {
      longest("time of an iteration", series.times());
      text("step name", series.key().parent(), 0);
    }
  }

  /** Checks the sum of some times, none of which is longer than the run so far. */
  private void totalTime(String what, long micros, long count) {
    upTo(what, micros, (long) Math.min(MAX_SUM * 100.0, count * (latestNanos / 1e3)));
  }

  private static void upTo(String what, long value, long max) {
    rule(value >= 0 && value <= max, what, max, value);
  }

  private void check(MetricsSnapshot.Redirects redirects) {
    names.requireScenario(redirects.scenario());
    text("step name", redirects.request(), MAX_NAME_LENGTH);
    text("path", redirects.to().path(), MAX_NAME_LENGTH);
    count("redirects", redirects.count());
  }

  private void check(Unfinished unfinished) {
    names.requireScenario(unfinished.workload(), unfinished.scenario());
    count("unfinished iterations", unfinished.stuck(), unfinished.interrupted());
    upTo("looping iterations", unfinished.looping(), unfinished.interrupted());
    upTo("iterations with answers", unfinished.withAnswers(), unfinished.interrupted());
    totalTime("interruptedMicros", unfinished.interruptedMicros(), unfinished.interrupted());
  }

  private void check(MetricsSnapshot.Journey journey) {
    names.requireScenario(journey.workload(), journey.scenario());
    upTo("steps of a journey", journey.steps().size(), StepOrder.MAX_PLACES);
    for (StepOrder.NestedStep place : journey.steps()) {
      text("step name", place.parent(), MAX_NAME_LENGTH);
      text("step name", place.step(), MAX_NAME_LENGTH);
    }
  }

  private void check(MetricsSnapshot.Failures failures) {
    ErrorKey key = failures.key();
    names.requireScenario(key.scenario());
    text("step name", key.step(), MAX_NAME_LENGTH);
    text("error type", key.type(), MAX_TEXT_LENGTH);
    text("error location", key.place(), MAX_TEXT_LENGTH);
    upTo("error sample count", failures.samples().size(), FEW);
    failures.samples().forEach(sample -> text("error message", sample, MAX_TEXT_LENGTH));
    count("errors", failures.count());
    upTo("errors of the warm-up", failures.warmUp(), failures.count());
    upTo("error variants", failures.variants().size(), MetricLimits.MAX_ERROR_VARIANTS);
    for (MetricsSnapshot.Variant variant : failures.variants()) {
      text("error message", variant.message(), MAX_TEXT_LENGTH);
      text("response", variant.response(), MAX_TEXT_LENGTH);
      upTo("count of a variant", variant.count(), failures.count());
      upTo("estimate of a variant", variant.estimate(), failures.count());
    }
    upTo("error examples", failures.examples().size(), ErrorGroupData.MAX_EXAMPLES);
    failures.examples().forEach(example -> check(example, key.scenario()));
  }

  private void check(ErrorGroup.Example example, String scenario) {
    checkIteration(example.workload(), scenario, example.number(), example.user());
    text("trace id", example.trace(), SlowIteration.MAX_TEXT_LENGTH);
  }

  private void checkIteration(String workload, String scenario, long number, long user) {
    names.requireScenario(workload, scenario);
    rule(number >= 0, "iteration number", Long.MAX_VALUE, number);
    rule(user >= 0, "user number", Long.MAX_VALUE, user);
  }

  private void check(SlowIteration iteration) {
    checkIteration(
        iteration.workload(), iteration.scenario(), iteration.number(), iteration.user());
    micros("beganMicros", Durations.micros(iteration.began()));
    micros("tookMicros", Durations.micros(iteration.took()));
  }

  private void check(String workload, Departures departures) {
    names.requireWorkload(workload);
    count("users who left", departures.users());
    text("reason for leaving", departures.reason(), MAX_TEXT_LENGTH);
  }

  private void check(MetricsSnapshot.DroneStats generator) {
    longest("delay", generator.lag());
    longest("delay", generator.wakeUpLag());
    micros("standstillMicros", generator.standstillMicros());
    micros("oldestMicros", generator.oldestMicros());
    count("iterations in flight", generator.inFlight(), generator.users());
    upTo("merged names", generator.mergedNames().size(), MetricLimits.MAX_EXAMPLES);
    generator.mergedNames().forEach(name -> text("merged name", name, MAX_NAME_LENGTH));
    generator.departures().forEach(this::check);
    generator.looped().forEach(names::requireScenario);
    generator.stoppedMicros().keySet().forEach(names::requireWorkload);
    generator.stoppedMicros().values().forEach(stopped -> micros("stoppedMicros", stopped));
    generator.shortages().values().forEach(times -> count("shortages", times));
    generator
        .pauses()
        .forEach(
            (workload, pauses) -> {
              names.requireWorkload(workload);
              sum("sum of pauses", pauses.count(), pauses.lateMillis(), pauses.failedMillis());
            });
    DroneHealth health = generator.health();
    share("cpuShare", health.cpuShare());
    health.cpuLimit().ifPresent(limit -> share("cpuLimit", limit));
    share("gcShare", health.gcShare());
    rule(
        health.heapMegabytes() <= MAX_COUNTED,
        "heapMegabytes",
        MAX_COUNTED,
        health.heapMegabytes());
  }

  private void check(Message.FinalReport last) {
    text("failure message", last.failure(), MAX_TEXT_LENGTH);
    upTo("warnings", last.warnings().size(), FEW);
    upTo("unsent steps", last.unsent().size(), FEW);
    last.unsent().forEach(step -> text("step name", step, MAX_NAME_LENGTH));
    upTo("targets", last.targets().size(), FEW);
    last.targets().forEach(target -> text("target", target, MAX_NAME_LENGTH));
    last.machineBusy().ifPresent(it -> rule(it >= 0 && it <= 1, "machineBusy", 1, it));
    if (last.held() != null) {
      last.held().busy().ifPresent(it -> share("busy", it));
    }
    check(last.sums());
    counts(last.notReached().values());
    counts(last.endless().values());
    last.notReached().keySet().forEach(names::requireWorkload);
    last.endless().keySet().forEach(names::requireWorkload);
    micros("startSkewMicros", last.startSkewMicros());
    micros("startSkewBoundMicros", last.startSkewBoundMicros());
    micros("loadMicros", last.loadMicros());
  }

  private void check(MetricsChecksum sums) {
    text("digest", sums.digest(), MAX_NAME_LENGTH);
    sums.loads().forEach(load -> names.requireWorkload(load.workload()));
  }

  private static void share(String what, double share) {
    rule(share >= 0 && share <= MAX_COUNTED, what, MAX_COUNTED, share);
  }

  /** Checks a time. It may be before T0, but not by much. */
  private void micros(String what, long micros) {
    long latest = latestNanos / 1_000;
    rule(micros >= -latest && micros <= latest, what, latest, micros);
  }

  private void longest(String what, Distribution micros) {
    micros(what, micros.max().orElse(0));
  }

  private void counts(Collection<Long> counts) {
    counts.forEach(count -> count("iterations", count));
  }

  private void count(String what, long... counts) {
    for (long count : counts) {
      upTo(what, count, MAX_COUNTED - counted);
      counted += count;
    }
  }

  /** Checks values that grow throughout the run. */
  private static void sum(String what, long... sums) {
    for (long sum : sums) {
      upTo(what, sum, MAX_SUM);
    }
  }

  private static void text(String what, String text, int longest) {
    upTo("length of " + what, text.length(), longest);
  }

  private static void rule(boolean condition, String what, Number max, Number was) {
    if (!condition) {
      throw new IllegalArgumentException(
          "%s must be between 0 and %s, was %s".formatted(what, max, was));
    }
  }
}
