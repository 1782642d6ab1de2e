package io.orcastrike.api.internal.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.internal.conversation.MessageBuffer.Message;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class MessageBufferTest {
  private static final int BURST = 1_000;

  private final MessageBuffer<Integer> buffer = new MessageBuffer<>(100, 30, "enlarge it");
  private final AtomicInteger dropped = new AtomicInteger();
  private final long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);

  @Test
  void dropsNothingThatAWaitHasNotTested() throws Exception {
    AtomicInteger tested = new AtomicInteger();
    try (MessageBuffer<Integer>.Cursor cursor = buffer.cursor()) {
      FutureTask<Boolean> burst = burst();
      assertThat(cursor.take(_ -> tested.incrementAndGet() == BURST, deadline).content())
          .isEqualTo(BURST - 1);
      burst.get();
    }
    assertThat(dropped).hasValue(BURST - 3);
  }

  @Test
  void dropsNothingWhileEveryMessageIsRead() throws Exception {
    assertThat(buffer.oldest(System.nanoTime(), false)).isNull();
    FutureTask<Boolean> burst = burst();
    for (int i = 0; i < BURST; i++) {
      assertThat(buffer.oldest(deadline, true).content()).isEqualTo(i);
    }
    burst.get();
    assertThat(dropped).hasValue(0);
  }

  @Test
  void acceptsMessagesWhileAConditionRuns() throws Exception {
    buffer.offer(message(1));
    try (MessageBuffer<Integer>.Cursor cursor = buffer.cursor()) {
      cursor.take(
          _ -> CompletableFuture.supplyAsync(() -> buffer.offer(message(2))).get(), deadline);
    }
    assertThat(buffer.oldest(deadline, true).content()).isEqualTo(2);
  }

  @Test
  void leavesAMessageThatArrivedAfterTheDeadline() throws Exception {
    Message<Integer> late = message(1);
    buffer.offer(late);
    assertThat(buffer.oldest(late.arrived() - 1, true)).isNull();
    assertThat(buffer.oldest(late.arrived(), true)).isEqualTo(late);
  }

  private FutureTask<Boolean> burst() {
    FutureTask<Boolean> task =
        new FutureTask<>(
            () -> {
              for (int i = 0; i < BURST; i++) {
                buffer.put(message(i), dropped::incrementAndGet);
              }
              return true;
            });
    Thread.startVirtualThread(task);
    return task;
  }

  private static Message<Integer> message(int number) {
    return new Message<>(number, 10, System.nanoTime());
  }
}
