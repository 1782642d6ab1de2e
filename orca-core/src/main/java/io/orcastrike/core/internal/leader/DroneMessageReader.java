package io.orcastrike.core.internal.leader;

import io.orcastrike.api.Plan;
import io.orcastrike.core.internal.protocol.Codec;
import io.orcastrike.core.internal.protocol.CodecException;
import io.orcastrike.core.internal.protocol.Envelope;
import io.orcastrike.core.internal.protocol.Header;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.text.TextClipper;

/**
 * Decodes and validates drone messages for the leader. Anyone with a drone's password can send
 * anything. So this is the one place that checks each field against the plan, the leader's clock or
 * a fixed limit.
 *
 * <p>Safe for use by many threads.
 */
public final class DroneMessageReader {
  private static final int MAX_NAME_LENGTH = 200;
  private static final int MAX_REASON_LENGTH = 4_000;

  private final PlanNames names;

  /** Creates a reader for a run of the plan. */
  public DroneMessageReader(Plan plan) {
    this.names = new PlanNames(plan);
  }

  /**
   * Reads a message of a drone.
   *
   * @param elapsedNanos since T0, by the leader's clock; 0 before
   * @throws CodecException if the message is malformed or breaks a rule; names the drone if known
   */
  public Envelope read(byte[] bytes, long elapsedNanos) throws CodecException {
    Envelope received;
    try {
      received = Codec.decode(bytes).identified();
    } catch (CodecException e) {
      throw new CodecException(
          String.valueOf(e.getMessage()), e.from().map(Header::identified).orElse(null), e);
    }
    try {
      return new Envelope(received.header(), checked(received.message(), elapsedNanos));
    } catch (IllegalArgumentException e) {
      throw new CodecException(String.valueOf(e.getMessage()), received.header(), e);
    }
  }

  private Message checked(Message message, long elapsedNanos) {
    MessageLimits claims = new MessageLimits(names, elapsedNanos);
    switch (message) {
      case Message.Join join -> {
        return new Message.Join(
            TextClipper.clip(join.name(), MAX_NAME_LENGTH),
            join.version(),
            join.planDigest(),
            join.asked());
      }
      case Message.Status _ -> {} // bounded by its constructor
      case Message.Reserve _, Message.Preparing _ -> {}
      case Message.Fetch _ -> {} // counts only if it names a part of an attachment
      case Message.Refuse refuse -> {
        return clipped(refuse);
      }
      case Message.DroneHeartbeat heartbeat -> claims.check(heartbeat);
      case Message.Batch batch -> claims.check(batch);
      case Message.Confirm _ -> {} // counts only if it names the leader's own T0
      default ->
          throw new IllegalArgumentException(
              "unexpected leader message from a drone: " + message.getClass().getSimpleName());
    }
    return message;
  }

  private static Message.Refuse clipped(Message.Refuse refuse) {
    return new Message.Refuse(
        TextClipper.clip(refuse.name(), MAX_NAME_LENGTH),
        TextClipper.clip(refuse.reason(), MAX_REASON_LENGTH),
        refuse.kind());
  }
}
