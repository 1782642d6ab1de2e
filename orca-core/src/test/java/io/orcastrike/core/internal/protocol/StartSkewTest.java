package io.orcastrike.core.internal.protocol;

import static io.orcastrike.core.internal.protocol.Times.sent;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.internal.protocol.Message.Membership;
import org.junit.jupiter.api.Test;

class StartSkewTest extends DroneFixture {
  /** The leader answers a message after a round trip whose first half took so much of it. */
  private void answer(long firstMillis, long secondMillis) {
    long sentAt = times.now().wall();
    times.advance(firstMillis);
    long answeredAt = times.now().wall();
    times.advance(secondMillis);
    receive(
        ++number, answeredAt, new Message.Acknowledgement(Membership.WELCOME, "", 1, sentAt, 1));
  }

  private Message.FinalReport end() {
    Message.FinalReport last = Slices.last(Slices.sums()); // which says 12 us late by its own clock
    return sent(drone.ended(Slices.of(0, 1, 5), last, times.now()), Message.Batch.class)
        .getLast()
        .last();
  }

  private void begin() {
    long t0 = times.in(3_000);
    receive(start(t0));
    go(t0);
    times.advance(3_000);
  }

  private void join() {
    invited();
    drone.prepared(Times.PREPARED, times.now());
  }

  @Test
  void usesClockOffsetMeasuredAfterStart() {
    join();
    answer(90, 10); // as if the leader's clock were 40 ms ahead: 50 ms of bound
    begin();
    answer(1, 1);
    Message.FinalReport last = end();
    assertThat(last.startSkewMicros()).isEqualTo(12 - 40_000);
    assertThat(last.startSkewBoundMicros()).isEqualTo(1_000);
  }

  @Test
  void fallsBackToErrorBoundAtStart() {
    join();
    answer(2, 2);
    begin();
    answer(50, 10);
    Message.FinalReport last = end();
    assertThat(last.startSkewMicros()).isEqualTo(12);
    assertThat(last.startSkewBoundMicros()).isEqualTo(2_000);
  }

  @Test
  void ignoresLaterClockDrift() {
    join();
    answer(20, 20);
    begin();
    for (int i = 0; i < 20; i++) {
      times.advance(1_000);
      answered(1);
    }
    times.stepWall(-7);
    answered(1);
    assertThat(end().startSkewMicros()).isEqualTo(12);
  }
}
