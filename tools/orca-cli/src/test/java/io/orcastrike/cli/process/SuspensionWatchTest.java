package io.orcastrike.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.spi.Clock;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class SuspensionWatchTest {
  @Test
  void saysForHowLongAfterEachSuspension() {
    assertThat(linesIfLateBy(0, 7_100, 0, 3_600_000))
        .containsExactly(
            "this process was suspended for 7 s", "this process was suspended for 3,600 s");
  }

  @Test
  void ignoresABusyMachineAndAClockThatIsSetBack() {
    assertThat(linesIfLateBy(1_900, 1_900, -60_000, 0)).isEmpty();
  }

  private static List<String> linesIfLateBy(Integer... millis) {
    List<String> lines = new ArrayList<>();
    SuspensionWatch.watch(new SleepingLaptop(List.of(millis).iterator()), lines::add);
    assertThat(Thread.interrupted()).isTrue();
    return lines;
  }

  /** Only its wall time advances while it sleeps. */
  private static final class SleepingLaptop implements Clock {
    private final Iterator<Integer> sleepMillis;
    private long awake;
    private long asleep;

    SleepingLaptop(Iterator<Integer> sleepMillis) {
      this.sleepMillis = sleepMillis;
    }

    @Override
    public long nanos() {
      return awake;
    }

    @Override
    public long wallNanos() {
      return awake + asleep;
    }

    @Override
    public void sleepUntil(long nanos) throws InterruptedException {
      if (!sleepMillis.hasNext()) {
        throw new InterruptedException();
      }
      awake = nanos;
      asleep += sleepMillis.next() * 1_000_000L;
    }
  }
}
