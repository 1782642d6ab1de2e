package io.orcastrike.core.internal.protocol;

import java.time.Duration;
import java.util.List;

/**
 * A drone's link to the leader of one run: it sends the drone's messages, and knows what the
 * leader's answers have shown of its clock and of the lease.
 *
 * <p>Used by one thread at a time.
 */
final class LeaderLink {
  private final Header invitation;
  private final EnvelopeFactory envelopes;
  private final String channel;
  private final List<Effect> effects;
  private final ClockOffset offset = new ClockOffset();
  private long lastOrderNumber;
  private long lastAnswerNumber;
  private long silentSince;
  private long leaseUntil = Long.MIN_VALUE;

  /** Links the drone to the sender of an offer or an invitation. */
  LeaderLink(
      Header invitation,
      EnvelopeFactory envelopes,
      Channels channels,
      List<Effect> effects,
      ClockReading now) {
    this.invitation = invitation;
    this.envelopes = envelopes;
    this.channel = channels.leader(invitation.run());
    this.effects = effects;
    this.lastOrderNumber = invitation.number();
    this.silentSince = now.nanos();
  }

  String run() {
    return invitation.run();
  }

  /** Sends a message to the leader, and returns its number. */
  long send(Message message, ClockReading now) {
    Envelope envelope = envelopes.wrap(message, run(), invitation.sender(), now);
    effects.add(new Effect.Send(channel, envelope));
    return envelope.header().number();
  }

  /** Tells whether the leader sent a message, and did so after the invitation. */
  boolean hasSent(Header from) {
    return from.sender().equals(invitation.sender()) && from.number() > invitation.number();
  }

  /** Notes a start or a heartbeat, and tells whether it is newer than all before it. */
  boolean acceptOrder(Header from) {
    boolean isNewer = from.number() > lastOrderNumber;
    lastOrderNumber = Math.max(lastOrderNumber, from.number());
    return isNewer;
  }

  /** Takes an answer as a sign of life, unless it is replayed, and measures the leader's clock. */
  void answered(Header from, Message.Acknowledgement answer, ClockReading now) {
    if (from.number() > lastAnswerNumber) {
      lastAnswerNumber = from.number();
      restartSilence(now);
    }
    offset.sample(answer.echoedSentAt(), from.sentAt(), now.wall());
  }

  boolean isLatestAnswer(Header from) {
    return from.number() == lastAnswerNumber;
  }

  void restartSilence(ClockReading now) {
    silentSince = now.nanos();
  }

  boolean isSilentFor(Duration duration, ClockReading now) {
    return now.nanos() - silentSince >= duration.toNanos();
  }

  ClockOffset offset() {
    return offset;
  }

  /** Returns the leader's wall clock, as far as it is known. */
  long time(ClockReading now) {
    return now.wall() + offset.nanos();
  }

  /** Forgets the leader's clock, and the lease that was calculated with it. */
  void forgetClock() {
    offset.forget();
    leaseUntil = Long.MIN_VALUE;
  }

  /** Returns until when the drone may start iterations, in monotonic nanoseconds. */
  long leaseUntil() {
    return leaseUntil;
  }

  /** Renews the lease from when an answer was sent, and tells whether that has extended it. */
  boolean renewLease(Header from, Duration lease, ClockReading now) {
    long maxAge = Math.max(0, time(now) - from.sentAt() + offset.bound(now.wall()));
    long until = now.nanos() + lease.toNanos() - maxAge;
    boolean isLater = until > leaseUntil;
    leaseUntil = Math.max(leaseUntil, until);
    return isLater;
  }
}
