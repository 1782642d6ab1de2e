package io.orcastrike.core.internal.protocol.sim;

import io.orcastrike.core.internal.metrics.CountAggregator;
import io.orcastrike.core.internal.metrics.MetricsChecksum;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.protocol.Envelope;
import io.orcastrike.core.internal.protocol.Header;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.protocol.Message.Membership;
import io.orcastrike.core.internal.protocol.Message.Order;
import java.util.HashSet;
import java.util.Set;

/** The true state of one process in a run, independent of its state machine. */
final class Part {
  private static final long SECOND = 1_000_000_000L;
  private static final long LEASE = 30 * SECOND;

  /** Both ends' clocks may be off by five seconds before anybody notices. */
  private static final long MAX_CLOCK_ERROR = 6 * SECOND;

  private final Truth truth;
  private final String process;
  private final CountAggregator recorded = new CountAggregator();
  private MetricsChecksum total = new CountAggregator().build();
  private String leaderHeard = "";
  private long leaseUntil = Long.MIN_VALUE;
  private String barred = "";
  private long acknowledged;
  private final Set<String> begun = new HashSet<>();
  private long confirmed;
  private long startedInWarmUp;
  private long startedJudged;

  Part(Truth truth, String process) {
    this.truth = truth;
    this.process = process;
  }

  /** Notes what a drone heard, of the leader it must follow. */
  void heard(Bus.Arrival arrival) {
    Envelope envelope = arrival.envelope();
    leaderHeard = envelope.header().sender();
    switch (envelope.message()) {
      case Message.Acknowledgement answer when answer.view() == Membership.WELCOME ->
          leaseUntil = Math.max(leaseUntil, arrival.sentAt() + LEASE);
      case Message.Acknowledgement answer when answer.view() == Membership.PUT_OUT ->
          bar("it was put out");
      case Message.Lost _ -> bar("it was told that it is lost");
      case Message.LeaderHeartbeat heartbeat when hasBegun() -> heard(heartbeat);
      default -> {}
    }
  }

  private void heard(Message.LeaderHeartbeat heartbeat) {
    if (heartbeat.order() != Order.RUN) {
      bar("it was told to " + heartbeat.order());
    }
  }

  /** From now on it must not start anything. */
  void bar(String why) {
    if (hasBegun() && barred.isEmpty()) {
      barred = why;
    }
  }

  void began(String identity) {
    truth.check(begun.add(identity), "a drone begins once", "%s begins again", identity);
  }

  boolean hasBegun() {
    return !begun.isEmpty();
  }

  void started(long number, boolean inWarmUp, long now) {
    if (inWarmUp) {
      startedInWarmUp++;
    } else {
      startedJudged++;
    }
    truth.check(
        barred.isEmpty(),
        "no start after lease, abort or being listed",
        "%s started %d although %s",
        process,
        number,
        barred);
    truth.check(
        now <= leaseUntil + MAX_CLOCK_ERROR,
        "no start after lease, abort or being listed",
        "%s started %d %.3f s after its lease",
        process,
        number,
        (now - leaseUntil) / 1e9);
  }

  /** Returns how many numbers it has started, heard of or not. */
  long started() {
    return startedInWarmUp + startedJudged;
  }

  void said(Envelope envelope) {
    if (envelope.message() instanceof Message.Refuse) {
      return; // says no to whom it hears, late or not
    }
    if (envelope.message() instanceof Message.Confirm confirm) {
      confirmed = Math.max(confirmed, confirm.t0());
    }
    if (envelope.message() instanceof Message.DroneHeartbeat heartbeat) {
      long held = heartbeat.newestHeld() - heartbeat.oldestHeld() + 1;
      // Two snapshots after the load and the totals come on top of the 32 of a full queue.
      truth.check(held <= 35, "buffers within budget", "%s holds %d batches", process, held);
    }
  }

  /** GO arrived in good time, from the leader it follows. */
  void heardGo(Header from, Message.LeaderHeartbeat heartbeat, long now) {
    boolean follows = from.sender().equals(leaderHeard);
    boolean meant =
        heartbeat.go() != null && heartbeat.go() == confirmed && heartbeat.order() == Order.RUN;
    truth.check(
        !follows || !meant || leaseUntil < now + MAX_CLOCK_ERROR || hasBegun(),
        "who has confirmed a start and hears GO begins",
        "%s does not",
        process);
  }

  void recorded(MetricsSnapshot snapshot) {
    recorded.add(snapshot);
    total = recorded.build();
  }

  /** What arrived must lie on the sides on which it was due. */
  void merged(MetricsChecksum sums, boolean all) {
    long inWarmUp = Sides.started(sums, true);
    long judged = Sides.started(sums, false);
    truth.check(
        inWarmUp <= startedInWarmUp
            && judged <= startedJudged
            && (!all || inWarmUp + judged == startedInWarmUp + startedJudged),
        "no snapshot across the end of warm-up",
        "%s: %d in it and %d after it, started %d and %d",
        process,
        inWarmUp,
        judged,
        startedInWarmUp,
        startedJudged);
  }

  MetricsChecksum total() {
    return total;
  }

  void acknowledged(long next) {
    acknowledged = Math.max(acknowledged, next);
  }

  long acknowledged() {
    return acknowledged;
  }
}
