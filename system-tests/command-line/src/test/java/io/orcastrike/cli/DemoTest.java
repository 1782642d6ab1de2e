package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.spi.Clock;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The demo on a machine that is too busy for it. */
@Tag("slow")
@Timeout(120)
class DemoTest {
  @TempDir Path folder;

  @Test
  void suggestsRunningTheSameDemoAgain() {
    assertThat(invalid("demo", "--duration=6s"))
        .contains("Run the demo again", "orca demo --duration 6s")
        .doesNotContain("lower the load");
  }

  @Test
  void suggestsLoweringARateThatTheUserChose() {
    assertThat(invalid("demo", "--duration=6s", "--rate=150"))
        .contains("lower the load")
        .doesNotContain("Run the demo again");
  }

  private String invalid(String... arguments) {
    TestConsole console = new TestConsole().in(folder).on(new StallingClock());
    console.run(arguments);
    assertThat(console.out()).contains("INVALID");
    return console.out();
  }

  /** Skips 1.7 s after every second, as if the JVM had stood still. */
  private static final class StallingClock implements Clock {
    private final Clock steady = new FreezeProofClock();
    private final long start = steady.nanos();
    private final long wallOffset = steady.wallNanos() - start;

    @Override
    public long nanos() {
      long now = steady.nanos();
      return now + (now - start) / 1_000_000_000L * 1_700_000_000L;
    }

    @Override
    public long wallNanos() {
      return wallOffset + nanos();
    }

    @Override
    public void sleepUntil(long nanos) throws InterruptedException {
      for (long left = nanos - nanos(); left > 0; left = nanos - nanos()) {
        steady.sleepUntil(steady.nanos() + Math.min(left, 50_000_000L));
      }
    }
  }
}
