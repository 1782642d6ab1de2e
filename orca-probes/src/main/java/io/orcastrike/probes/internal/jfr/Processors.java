package io.orcastrike.probes.internal.jfr;

import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetMetric.Kind;
import io.orcastrike.spi.Probe.Recorder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The series on processor use: of the machine, the container, the process and its code.
 *
 * <p>Not safe for use by many threads.
 */
final class Processors {
  /** How far apart the periodic events of one round may be. */
  private static final Duration ROUND = Duration.ofMillis(300);

  private static final int MAX_QUEUED = 50_000;

  private final Recorder recorder;
  private final HotCode hotCode;
  private final TargetMetric machine;
  private final TargetMetric process;
  private final TargetMetric throttled;
  private final Deque<Timed<Stack>> samples = new ArrayDeque<>();
  private final Deque<Timed<Double>> threadLoads = new ArrayDeque<>();
  private final Deque<Timed<Load>> processLoads = new ArrayDeque<>();
  private final Deque<Instant> rounds = new ArrayDeque<>();
  private final Deque<Double> recentProcessLoads = new ArrayDeque<>();
  private int available = 1;
  private @Nullable Timed<Duration> processTime;
  private @Nullable Timed<Throttling> throttling;

  private record Timed<T>(Instant time, T value) {}

  private record Load(Instant from, Instant to, double share) {}

  /** A container's totals. */
  record Throttling(long slices, long throttledSlices, long throttledNanos) {}

  Processors(String source, Recorder recorder, SiteSeries series) {
    this.recorder = recorder;
    hotCode = new HotCode(series);
    machine = new TargetMetric(source, "jfr_machine_cpu", Kind.SHARE, "CPU of the machine");
    process = new TargetMetric(source, "jfr_process_cpu", Kind.SHARE, "CPU of the process");
    throttled =
        new TargetMetric(
            source, "jfr_cpu_throttled", Kind.PAUSED, "throttled by its container's CPU limit");
  }

  void available(int processors) {
    available = processors;
  }

  /** Flight Recorder's own figure is a share of the machine, whatever the container's limit. */
  void processTime(Duration total, Instant time) {
    if (processTime != null && time.isAfter(processTime.time())) {
      double nanos = (double) Duration.between(processTime.time(), time).toNanos();
      double load = Math.min(1, total.minus(processTime.value()).toNanos() / nanos / available);
      if (processLoads.size() < MAX_QUEUED) {
        processLoads.add(new Timed<>(time, new Load(processTime.time(), time, load)));
      }
      recentProcessLoads.add(load);
      if (recentProcessLoads.size() > 5) {
        recentProcessLoads.remove();
      }
    }
    processTime = new Timed<>(time, total);
  }

  void machineLoad(double share, Instant time) {
    Instant last = rounds.peekLast();
    if (last == null) {
      rounds.add(time);
    } else if (time.isAfter(last.plus(ROUND.multipliedBy(2)))) {
      recorder.set(machine, last, time, share);
      rounds.add(time);
    }
  }

  /** The throttled time is a sum over processors, so the share of slices limits it. */
  void throttling(Throttling now, Instant time) {
    if (throttling != null && now.throttledSlices() > throttling.value().throttledSlices()) {
      Throttling then = throttling.value();
      double nanos = (double) Duration.between(throttling.time(), time).toNanos();
      double slices = (double) (now.slices() - then.slices());
      double share =
          Math.min(
              (now.throttledNanos() - then.throttledNanos()) / nanos,
              (now.throttledSlices() - then.throttledSlices()) / slices);
      recorder.add(throttled, throttling.time(), time, Math.min(1, share));
    }
    throttling = new Timed<>(time, now);
  }

  void threadLoad(double share, Instant time) {
    if (threadLoads.size() < MAX_QUEUED) {
      threadLoads.add(new Timed<>(time, share));
    }
  }

  void sample(Stack stack, Instant time) {
    if (samples.size() < MAX_QUEUED) {
      samples.add(new Timed<>(time, stack));
    }
  }

  /** Records the samples of the rounds that are complete, and returns until when they are. */
  Instant flush(Instant newest) {
    while (rounds.size() > 1) {
      Instant from = rounds.remove();
      Instant to = rounds.element();
      if (to.plus(ROUND).isAfter(newest)) {
        rounds.addFirst(from);
        break;
      }
      double load = take(threadLoads, to.plus(ROUND)).stream().mapToDouble(share -> share).sum();
      // A thread that ends reports its load for less than a round, which inflates the sum.
      double limit = recentProcessLoads.isEmpty() ? 1 : Collections.max(recentProcessLoads);
      hotCode.add(take(samples, to), from, to, Math.min(load, limit) * available);
    }
    // JMX may still answer when events no longer arrive. These values would then extend the
    // source's other series with zeros.
    take(processLoads, newest)
        .forEach(load -> recorder.set(process, load.from(), load.to(), load.share()));
    return rounds.isEmpty() ? newest : rounds.element();
  }

  TargetMetric throttled() {
    return throttled;
  }

  private static <T> List<T> take(Deque<Timed<T>> queue, Instant until) {
    List<T> taken = new ArrayList<>();
    while (!queue.isEmpty() && !queue.element().time().isAfter(until)) {
      taken.add(queue.remove().value());
    }
    return taken;
  }
}
