package io.orcastrike.core.internal.protocol;

/**
 * What every message carries.
 *
 * <p>Immutable.
 *
 * @param version of the protocol
 * @param run sorts by time
 * @param leader the leader's process id, as far as the sender knows it
 * @param sender the sender's process id, new at each start
 * @param number rises with each message of the sender
 * @param sentAt wall-clock nanoseconds of the sender
 */
public record Header(
    int version, String run, String leader, String sender, long number, long sentAt) {

  /**
   * The version of the messages that this code reads and writes. This record and {@link
   * Message.Refuse} stay the same in all versions, so that a drone can refuse any leader.
   */
  public static final int VERSION = 40;

  private static final int MAX_ID_LENGTH = 64;

  /** Tells whether a roll call only lists the drones. Such a query uses one id for everything. */
  public boolean isQuery() {
    return run.equals(sender);
  }

  /** Tells whether the ids can be parts of a channel's name: letters, digits and ._- only. */
  boolean hasPlainIds() {
    return isPlain(run) && isPlain(leader) && isPlain(sender);
  }

  private static boolean isPlain(String id) {
    return id.length() <= MAX_ID_LENGTH
        && id.chars()
            .allMatch(c -> c < 128 && (Character.isLetterOrDigit(c) || "._-".indexOf(c) >= 0));
  }

  /** Returns a copy with another version. */
  Header withVersion(int other) {
    return new Header(other, run, leader, sender, number, sentAt);
  }

  /** Returns a copy with another sender. */
  Header withSender(String other) {
    return new Header(version, run, leader, other, number, sentAt);
  }

  /** Returns a copy with the sender's secret replaced by the id derived from it. */
  public Header identified() {
    return withSender(new Identity(sender).process());
  }
}
