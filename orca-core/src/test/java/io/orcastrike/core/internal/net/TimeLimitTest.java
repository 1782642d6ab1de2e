package io.orcastrike.core.internal.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TimeLimitTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  private final CountDownLatch closed = new CountDownLatch(1);

  @Test
  void callsOnGivenThread() throws Exception {
    Thread.Builder thread = Thread.ofPlatform().name("given");
    assertThat(TimeLimit.call(thread, LONG, Thread::currentThread).getName()).isEqualTo("given");
  }

  @Test
  void interruptsCallAndClosesItsLateResultAfterTimeout() throws Exception {
    assertThatThrownBy(
            () -> TimeLimit.open("opening", Duration.ofMillis(500), this::openOnInterrupt))
        .isInstanceOf(IOException.class)
        .hasMessage("opening took more than 500 ms");
    assertThat(closed.await(1, TimeUnit.MINUTES)).isTrue();
  }

  @Test
  void interruptsCallAndClosesItsLateResultWhenInterrupted() throws Exception {
    Thread caller = Thread.currentThread();
    Callable<AutoCloseable> open =
        () -> {
          caller.interrupt();
          return openOnInterrupt();
        };
    assertThatThrownBy(() -> TimeLimit.open("opening", LONG, open))
        .isInstanceOf(InterruptedException.class);
    assertThat(closed.await(1, TimeUnit.MINUTES)).isTrue();
  }

  private AutoCloseable openOnInterrupt() {
    assertThatThrownBy(new CountDownLatch(1)::await).isInstanceOf(InterruptedException.class);
    return closed::countDown;
  }
}
