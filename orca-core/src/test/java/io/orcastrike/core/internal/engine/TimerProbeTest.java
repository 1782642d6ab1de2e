package io.orcastrike.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.orcastrike.core.internal.load.Bench;
import io.orcastrike.core.internal.load.ManualClock;
import io.orcastrike.core.internal.metrics.MetricsSnapshot.DroneStats;
import io.orcastrike.core.internal.recorder.MetricsRecorder;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.internal.DroneHealthData;
import io.orcastrike.spi.Clock;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(30)
class TimerProbeTest {

  @Test
  void countsEveryWakeUpDelayedByStall() {
    ManualClock clock = new ManualClock();
    long from = clock.nanos() + 5 * Bench.MILLI;
    MetricsRecorder recorder = new MetricsRecorder(clock.nanos(), Set.of(), text -> text);
    TimerProbe probe = new TimerProbe(clock, recorder, new EventLoops(), from, 0);
    probe.start();
    clock.set(from);
    Distribution seen = Distribution.EMPTY;
    while (seen.count() < 1) {
      seen = seen.plus(recorder.cutAll(1, DroneHealthData.UNKNOWN).drone().wakeUpLag());
      Thread.yield();
    }
    assertThat(seen.max().orElseThrow()).isZero();
    // It stood still for a second, in which it would have looked a hundred times.
    clock.set(from + 1_000 * Bench.MILLI);
    while (seen.count() < 101) {
      seen = seen.plus(recorder.cutAll(1, DroneHealthData.UNKNOWN).drone().wakeUpLag());
      Thread.yield();
    }
    probe.stop();

    assertThat(seen.max().orElseThrow()).isBetween(989_000L, 991_000L);
    assertThat(seen.percentile(50).orElseThrow()).isBetween(489_000L, 501_000L);
  }

  @Test
  void recordsTheWholeWaitOfAQueuedThreadWhileItLasts() {
    ManualClock clock = new ManualClock();
    long from = clock.nanos();
    MetricsRecorder recorder = new MetricsRecorder(from, Set.of(), text -> text);
    TimerProbe neverRuns = new TimerProbe(clock, recorder, new EventLoops(), from, 0);

    for (int second = 1; second <= 3; second++) {
      for (long millis = 5; millis <= 1_000; millis += 5) {
        neverRuns.recordOverdue(from + ((second - 1) * 1_000L + millis) * Bench.MILLI);
      }
      DroneStats seen = recorder.cutAll(second, DroneHealthData.UNKNOWN).drone();

      assertThat(seen.wakeUpLag().max().orElseThrow())
          .isCloseTo(second * 1_000_000L, withinPercentage(1));
      assertThat(seen.standstillMicros()).isLessThan(110_000);
    }
  }

  @Test
  void recordsAStandstillIfNoThreadHasRun() {
    ManualClock clock = new ManualClock();
    long from = clock.nanos();
    MetricsRecorder recorder = new MetricsRecorder(from, Set.of(), text -> text);

    new TimerProbe(clock, recorder, new EventLoops(), from, 0)
        .recordOverdue(from + 3_000 * Bench.MILLI);

    DroneStats seen = recorder.cutAll(4, DroneHealthData.UNKNOWN).drone();
    assertThat(seen.standstillMicros()).isEqualTo(3_000_000);
    assertThat(seen.wakeUpLag().max().orElseThrow()).isCloseTo(3_000_000, withinPercentage(1));
  }

  @Test
  void stopsWaitingForALoopThatWasClosedWithTheTaskInIt() throws Exception {
    AtomicInteger tasks = new AtomicInteger();
    EventLoops loops = new EventLoops();
    loops.add(
        _ -> {
          if (tasks.incrementAndGet() > 1) {
            throw new IllegalStateException("closed");
          }
        });

    MetricsRecorder recorder = new MetricsRecorder(System.nanoTime(), Set.of(), text -> text);
    TimerProbe probe = new TimerProbe(Clock.system(), recorder, loops, System.nanoTime(), 0);
    Semaphore turns = new Semaphore(0);
    loops.add(
        task -> {
          task.run();
          turns.release();
        });

    probe.start();
    turns.acquire(3); // the first round trip, the look for a closed loop, and the next round trip
    probe.stop();

    assertThat(tasks).hasValue(2);
  }

  @Test
  void countsTheDelayOfAnEventLoopAndSkipsAClosedOne() {
    ManualClock clock = new ManualClock();
    long from = clock.nanos();
    MetricsRecorder recorder = new MetricsRecorder(from, Set.of(), text -> text);
    EventLoops loops = new EventLoops();
    loops.add(
        _ -> {
          throw new IllegalStateException("closed");
        });
    loops.add(
        task -> {
          clock.set(from + 5 * Bench.MILLI);
          task.run();
        });
    TimerProbe probe = new TimerProbe(clock, recorder, loops, from, 0);

    probe.start();
    Distribution seen = Distribution.EMPTY;
    while (seen.count() < 1) {
      seen = seen.plus(recorder.cutAll(1, DroneHealthData.UNKNOWN).drone().wakeUpLag());
      Thread.yield();
    }
    probe.stop();

    assertThat(seen.max().orElseThrow()).isBetween(5_000L, 5_050L);
  }

  @ParameterizedTest
  @CsvSource({"15, 0", "16, 375"})
  void doesNotCountTheTimersResolutionAsLag(long lateMillis, long recordedMicros) {
    ManualClock clock = new ManualClock();
    long from = clock.nanos();
    MetricsRecorder recorder = new MetricsRecorder(from, Set.of(), text -> text);
    TimerProbe probe = new TimerProbe(clock, recorder, new EventLoops(), from, 15_625_000);
    clock.set(from + lateMillis * Bench.MILLI);

    probe.start();
    Distribution seen = Distribution.EMPTY;
    while (seen.count() < 2) {
      seen = seen.plus(recorder.cutAll(1, DroneHealthData.UNKNOWN).drone().wakeUpLag());
      Thread.yield();
    }
    probe.stop();

    assertThat(seen.max().orElseThrow()).isBetween(recordedMicros, recordedMicros + 5);
  }
}
