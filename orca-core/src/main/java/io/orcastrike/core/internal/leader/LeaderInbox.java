package io.orcastrike.core.internal.leader;

import io.orcastrike.api.Plan;
import io.orcastrike.core.internal.metrics.Parallel;
import io.orcastrike.core.internal.net.WakeableSubscription;
import io.orcastrike.core.internal.protocol.Channels;
import io.orcastrike.core.internal.protocol.ClockReading;
import io.orcastrike.core.internal.protocol.Codec;
import io.orcastrike.core.internal.protocol.CodecException;
import io.orcastrike.core.internal.protocol.DropLog;
import io.orcastrike.core.internal.protocol.Effect;
import io.orcastrike.core.internal.protocol.Envelope;
import io.orcastrike.core.internal.protocol.LeaderStateMachine;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives drone messages for the leader, and its own echoed heartbeats on a separate channel.
 *
 * <p>Used by one thread at a time.
 */
public final class LeaderInbox implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderInbox.class);

  /** The memory limit for one round of reading, so that a flood cannot keep the leader busy. */
  private static final long MAX_BYTES = 32 << 20;

  /** The minimum memory counted per message. */
  private static final long BASE_BYTES = 32 << 10;

  /** The time limit for one round, so that even a very slow leader sends heartbeats and answers. */
  private static final long MAX_NANOS = Duration.ofSeconds(1).toNanos();

  /** How many messages are decoded at once. Even hostile ones fit in a quarter of the heap. */
  private static final int MAX_DECODED =
      Math.clamp(Runtime.getRuntime().maxMemory() / 4 / Codec.MAX_UNPACKED, 1, 64);

  private final DroneMessageReader intake;
  private final Supplier<ClockReading> now;
  private final LongSupplier elapsedNanos;
  private final WakeableSubscription drones;
  private final Transport.Subscription heartbeats;
  private final DropLog dropped =
      new DropLog(reason -> LOG.warn("the leader dropped a message: {}", reason));
  private final Queue<Decoded> unhandled = new ArrayDeque<>();
  private long idleNanos;

  private sealed interface Decoded {}

  private record Valid(Envelope envelope, long memoryBytes) implements Decoded {}

  private record Invalid(CodecException reason) implements Decoded {}

  /**
   * Subscribes to a run's channels.
   *
   * @param elapsedNanos reads the time since T0
   * @throws IOException if the transport cannot be subscribed to
   */
  public LeaderInbox(
      Transport transport,
      Channels channels,
      String run,
      Plan plan,
      Supplier<ClockReading> now,
      LongSupplier elapsedNanos)
      throws IOException {
    this.intake = new DroneMessageReader(plan);
    this.now = now;
    this.elapsedNanos = elapsedNanos;
    this.drones = new WakeableSubscription(transport.subscribe(channels.leader(run)));
    this.heartbeats = transport.subscribe(channels.heartbeat(run));
  }

  /**
   * Passes a round of received messages to the state machine. The echoed heartbeats come last: they
   * measure a drone's silence, which the leader's own backlog must not add to.
   *
   * @param timeout how long to wait for the first message
   * @param effects receives the effects of each message; the time that it takes counts towards the
   *     round
   * @param urgent runs between any two messages, for what cannot wait until the round is over
   */
  public void read(
      LeaderStateMachine leader, Duration timeout, Consumer<List<Effect>> effects, Runnable urgent)
      throws InterruptedException {
    long waitingSince = now.get().nanos();
    Optional<byte[]> first = unhandled.isEmpty() ? drones.next(timeout) : Optional.empty();
    long start = now.get().nanos();
    idleNanos += start - waitingSince;
    urgent.run();
    decodeFrom(first, urgent);
    long bytes = 0;
    boolean hasTime = true;
    while (!unhandled.isEmpty() && bytes < MAX_BYTES && hasTime) {
      Decoded decoded = unhandled.remove();
      bytes += Math.max(BASE_BYTES, decoded instanceof Valid valid ? valid.memoryBytes : 0);
      effects.accept(handle(leader, decoded));
      urgent.run();
      if (unhandled.isEmpty()) {
        decodeFrom(drones.next(Duration.ZERO), urgent);
      }
      hasTime = now.get().nanos() - start < MAX_NANOS;
    }
    leader.setBacklog(!unhandled.isEmpty());
    for (bytes = 0; bytes < MAX_BYTES; bytes += BASE_BYTES) {
      Optional<byte[]> heartbeat = heartbeats.next(Duration.ZERO);
      if (heartbeat.isEmpty()) {
        break;
      }
      effects.accept(handleHeartbeat(leader, heartbeat.get()));
      urgent.run();
    }
  }

  /** Ends the wait for messages. Thread-safe. */
  void wake() {
    drones.wake();
  }

  /** Returns for how long the leader has waited for messages, in all. */
  long idleNanos() {
    return idleNanos;
  }

  /** Decodes a message, if there is one, and some of those that wait behind it. */
  private void decodeFrom(Optional<byte[]> first, Runnable urgent) throws InterruptedException {
    List<byte[]> messages = new ArrayList<>();
    Optional<byte[]> next = first;
    while (next.isPresent()) {
      messages.add(next.get());
      urgent.run();
      next = messages.size() < MAX_DECODED ? drones.next(Duration.ZERO) : Optional.empty();
    }
    // Read the clock after the messages: the leader may have been paused just before one of them.
    long elapsed = elapsedNanos.getAsLong();
    long bytes = messages.stream().mapToLong(message -> message.length).sum();
    unhandled.addAll(Parallel.map(messages, bytes, message -> decode(message, elapsed)));
  }

  private Decoded decode(byte[] message, long elapsed) {
    try {
      Envelope envelope = intake.read(message, elapsed);
      return new Valid(envelope, message.length + envelope.message().memoryBytes());
    } catch (CodecException e) {
      return new Invalid(e);
    }
  }

  private List<Effect> handle(LeaderStateMachine leader, Decoded decoded) {
    return switch (decoded) {
      case Valid valid -> leader.receive(valid.envelope, now.get());
      case Invalid(CodecException reason) -> {
        drop(reason);
        yield reason
            .from()
            .map(from -> leader.evict(from, String.valueOf(reason.getMessage()), now.get()))
            .orElse(List.of());
      }
    };
  }

  private List<Effect> handleHeartbeat(LeaderStateMachine leader, byte[] bytes) {
    try {
      Envelope received = Codec.decode(bytes);
      if (received.message() instanceof Message.LeaderHeartbeat) {
        return leader.receive(received, now.get());
      }
    } catch (CodecException e) {
      drop(e);
    }
    return List.of();
  }

  private void drop(CodecException why) {
    dropped.add(String.valueOf(why.getMessage()));
  }

  @Override
  public void close() {
    drones.close();
    heartbeats.close();
  }
}
