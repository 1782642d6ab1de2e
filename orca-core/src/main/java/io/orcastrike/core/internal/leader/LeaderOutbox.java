package io.orcastrike.core.internal.leader;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.protocol.Codec;
import io.orcastrike.core.internal.protocol.Effect;
import io.orcastrike.core.internal.protocol.Envelope;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the leader's messages. A failure is not thrown, since the protocol repeats them.
 *
 * <p>Used by one thread at a time.
 */
final class LeaderOutbox {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderOutbox.class);

  /** Leaves room for a signature. */
  private static final int MAX_INVITATION_BYTES = Codec.MAX_BYTES - 1_024;

  private final Transport transport;
  private @Nullable IOException failure;

  LeaderOutbox(Transport transport) {
    this.transport = transport;
  }

  /** Returns why the latest message was not sent, if it was not. */
  Optional<IOException> failure() {
    return Optional.ofNullable(failure);
  }

  /** Says why an invitation is too large, if it is. It would otherwise be lost silently. */
  Optional<String> refusal(Envelope invitation) {
    int size = Codec.encode(invitation).length;
    if (size <= MAX_INVITATION_BYTES) {
      return Optional.empty();
    }
    return Optional.of(
        "parameters, setUp values and the test's file list must total at most %s bytes, were %s"
            .formatted(Formats.count(MAX_INVITATION_BYTES), Formats.count(size)));
  }

  /** Sends the effect's message, if it has one. */
  void send(Effect effect) {
    if (effect instanceof Effect.Send send) {
      publish(send.channel(), Codec.encode(send.envelope()));
    }
  }

  /** Sends the effect's message only if it ends the load. */
  void sendIfEnding(Effect effect) {
    if (effect instanceof Effect.Send send
        && send.envelope().message() instanceof Message.LeaderHeartbeat heartbeat
        && heartbeat.order() != Message.Order.RUN) {
      send(effect);
    }
  }

  private void publish(String channel, byte[] message) {
    try {
      transport.publish(channel, message);
      failure = null;
    } catch (IOException e) {
      failure = e;
      LOG.debug("the leader failed to send a message; will retry", e);
    }
  }
}
