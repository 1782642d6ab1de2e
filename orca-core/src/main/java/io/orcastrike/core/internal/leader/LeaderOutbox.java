package io.orcastrike.core.internal.leader;

import io.orcastrike.core.internal.protocol.Codec;
import io.orcastrike.core.internal.protocol.Effect;
import io.orcastrike.core.internal.protocol.Envelope;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.loader.InlineBundle;
import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the leader's messages. A failure is not thrown, since the protocol repeats them.
 *
 * <p>Used by one thread: the leader's.
 */
final class LeaderOutbox {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderOutbox.class);

  /** Leaves room for a signature. */
  private static final int MAX_ANNOUNCE_BYTES = Codec.MAX_BYTES - 1_024;

  private final Transport transport;
  private final Codec codec;
  private @Nullable IOException failure;

  LeaderOutbox(Transport transport, Codec codec) {
    this.transport = transport;
    this.codec = codec;
  }

  /** Returns why the latest message was not sent, if it was not. */
  Optional<IOException> failure() {
    return Optional.ofNullable(failure);
  }

  /** Says why an announcement is too large, if it is. It would otherwise be lost silently. */
  Optional<String> refusal(Envelope announcement) {
    int size = codec.encode(announcement).length;
    if (size <= MAX_ANNOUNCE_BYTES) {
      return Optional.empty();
    }
    return Optional.of(
        String.format(
            Locale.ROOT,
            "parameters, setUp values and the test's file list must total at most %,d bytes, were"
                + " %,d",
            MAX_ANNOUNCE_BYTES,
            size));
  }

  /**
   * Sends the messages among these effects.
   *
   * @param onlyEndings whether to send only those that end the load
   */
  void send(List<Effect> effects, boolean onlyEndings) {
    for (Effect effect : effects) {
      if (effect instanceof Effect.Send send && (!onlyEndings || endsLoad(send.envelope()))) {
        publish(send.channel(), codec.encode(send.envelope()));
      }
    }
  }

  void send(String channel, InlineBundle bundle) {
    publish(channel, bundle.content());
  }

  private static boolean endsLoad(Envelope envelope) {
    return envelope.message() instanceof Message.LeaderHeartbeat heartbeat
        && heartbeat.order().compareTo(Message.Order.ABORT) >= 0;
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
