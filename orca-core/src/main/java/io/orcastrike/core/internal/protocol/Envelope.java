package io.orcastrike.core.internal.protocol;

/**
 * A message with its header.
 *
 * <p>Immutable.
 */
public record Envelope(Header header, Message message) {

  /** Returns a copy to send to the leader, with the drone's secret as the sender. */
  public Envelope from(Identity drone) {
    return new Envelope(header.withSender(drone.secret()), message);
  }

  /** Returns a copy with the sender's secret replaced by the id derived from it. */
  public Envelope identified() {
    return new Envelope(header.identified(), message);
  }
}
