package io.orcastrike.core.internal.leader;

import io.orcastrike.api.Plan;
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
import java.util.List;
import java.util.Optional;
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

  private final Codec codec;
  private final DroneMessageReader intake;
  private final Supplier<ClockReading> now;
  private final LongSupplier elapsedNanos;
  private final Transport.Subscription drones;
  private final Transport.Subscription heartbeats;
  private final DropLog dropped =
      new DropLog(reason -> LOG.warn("the leader dropped a message: {}", reason));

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
      Codec codec,
      Supplier<ClockReading> now,
      LongSupplier elapsedNanos)
      throws IOException {
    this.codec = codec;
    this.intake = new DroneMessageReader(codec, plan);
    this.now = now;
    this.elapsedNanos = elapsedNanos;
    this.drones = transport.subscribe(channels.leader(run));
    this.heartbeats = transport.subscribe(channels.heartbeat(run));
  }

  /**
   * Passes a round of received messages to the state machine. The echoed heartbeats come last: they
   * measure a drone's silence, which the leader's own backlog must not add to.
   *
   * @param timeout how long to wait for the first message
   * @param effects receives the effects of each message, before the next one is read
   */
  public void read(LeaderStateMachine leader, Duration timeout, Consumer<List<Effect>> effects)
      throws InterruptedException {
    long bytes = 0;
    Optional<byte[]> message = drones.next(timeout);
    while (message.isPresent()) {
      bytes += handle(leader, message.get(), effects);
      message = bytes < MAX_BYTES ? drones.next(Duration.ZERO) : Optional.empty();
    }
    for (bytes = 0; bytes < MAX_BYTES; bytes += BASE_BYTES) {
      Optional<byte[]> heartbeat = heartbeats.next(Duration.ZERO);
      if (heartbeat.isEmpty()) {
        break;
      }
      effects.accept(handleHeartbeat(leader, heartbeat.get()));
    }
  }

  /** Handles a message and returns its memory size. */
  private long handle(LeaderStateMachine leader, byte[] bytes, Consumer<List<Effect>> effects) {
    try {
      Envelope received = decode(leader, bytes);
      effects.accept(leader.receive(received, now.get()));
      return Math.max(BASE_BYTES, bytes.length)
          + (received.message() instanceof Message.Batch batch ? batch.unpackedBytes() : 0);
    } catch (CodecException e) {
      drop(e);
      effects.accept(
          e.from()
              .map(from -> leader.evict(from, String.valueOf(e.getMessage()), now.get()))
              .orElse(List.of()));
      return BASE_BYTES;
    }
  }

  /**
   * Skips the content of a batch that is repeated or out of order, and so only needs an
   * acknowledgement. Both are common when the leader is slow, so decoding them would make it slower
   * still.
   */
  private Envelope decode(LeaderStateMachine leader, byte[] bytes) throws CodecException {
    Optional<Envelope> ignored =
        codec.peekBatch(bytes).map(Envelope::identified).filter(leader::ignoresBatch);
    // Read the clock after the message: the leader may have been paused just before it.
    return ignored.isPresent() ? ignored.get() : intake.read(bytes, elapsedNanos.getAsLong());
  }

  private List<Effect> handleHeartbeat(LeaderStateMachine leader, byte[] bytes) {
    try {
      Envelope received = codec.decode(bytes);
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
