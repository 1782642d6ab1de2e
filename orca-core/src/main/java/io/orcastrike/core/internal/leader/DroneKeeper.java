package io.orcastrike.core.internal.leader;

import io.orcastrike.core.internal.protocol.ClockReading;
import io.orcastrike.core.internal.protocol.Effect;
import io.orcastrike.core.internal.protocol.LeaderStateMachine;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the drones on a thread of its own while the leader's thread sets up, verifies or tears
 * down, so that they stay.
 *
 * <p>Until it is closed, no other thread may use the inbox, send, or drive the state machine. The
 * outcome of a run that has ended may be read, since it no longer changes.
 */
final class DroneKeeper implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DroneKeeper.class);

  private final Consumer<List<Effect>> effects;
  private final CompletableFuture<Void> ended;
  private volatile boolean closed;

  /**
   * Starts the thread.
   *
   * @param effects performs the effects, on that thread
   */
  DroneKeeper(
      LeaderStateMachine machine,
      LeaderInbox inbox,
      Supplier<ClockReading> now,
      Consumer<List<Effect>> effects) {
    this.effects = effects;
    this.ended =
        CompletableFuture.runAsync(
            () -> answer(machine, inbox, now),
            Thread.ofPlatform().name("orca-leader-keeper").daemon()::start);
  }

  private void answer(LeaderStateMachine machine, LeaderInbox inbox, Supplier<ClockReading> now) {
    try {
      while (!closed) {
        inbox.read(machine, Leader.TICK, effects, () -> {});
        effects.accept(machine.tick(now.get()));
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) { // its message may quote a secret
      LOG.warn("the leader failed to hold its drones: {}", e.getClass().getName());
    }
  }

  /** Waits for the thread to finish its round of messages. */
  @Override
  public void close() {
    closed = true;
    ended.join();
  }
}
