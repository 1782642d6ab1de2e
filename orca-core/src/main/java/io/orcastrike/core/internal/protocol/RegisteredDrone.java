package io.orcastrike.core.internal.protocol;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the leader knows of a drone. */
final class RegisteredDrone {
  final String process;
  final String name;
  private final String version;
  @Nullable String refusal;
  long seenAt;
  long lastNumber;
  long elapsedNanos;
  long confirmed;
  long nextBatch = 1;
  int missedHeartbeats;
  List<String> finishedWorkloads = List.of();
  boolean gap;
  boolean finished;
  boolean released;
  boolean lost;

  RegisteredDrone(TeamMember member, @Nullable String refusal, long seenAt) {
    this.process = member.process();
    this.name = member.name();
    this.version = member.version();
    this.refusal = refusal;
    this.seenAt = seenAt;
  }

  TeamMember member() {
    return new TeamMember(process, name, version);
  }

  /** Tells whether a message is newer than all others that came of this drone, and notes it. */
  boolean isNewMessage(Header from) {
    boolean news = from.number() > lastNumber;
    lastNumber = Math.max(lastNumber, from.number());
    return news;
  }

  /** Records a heartbeat. */
  void heard(Message.DroneHeartbeat heartbeat) {
    elapsedNanos = heartbeat.elapsedNanos();
    finishedWorkloads = heartbeat.finished();
  }

  /** Bars the drone after a protocol violation. */
  void bar(String why) {
    refusal = why;
    confirmed = 0;
    gap = true;
    finished = true;
  }

  /** Notes that it is ready for a start, unless it may not take part. */
  void confirm(long t0) {
    confirmed = refusal == null ? t0 : 0;
  }

  /** Tells whether it has been silent long enough to be possibly lost. */
  boolean isSuspect(ProtocolTiming timing) {
    return missedHeartbeats >= timing.suspectAfterHeartbeats();
  }

  /** Returns its membership, regardless of team selection. */
  Message.Membership view() {
    if (lost) {
      return Message.Membership.PUT_OUT;
    }
    return refusal == null ? Message.Membership.WELCOME : Message.Membership.REFUSED;
  }

  /** Tells whether nothing more is expected of it. */
  boolean isDone() {
    return finished || lost;
  }
}
