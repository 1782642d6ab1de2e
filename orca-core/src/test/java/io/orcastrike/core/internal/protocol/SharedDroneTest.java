package io.orcastrike.core.internal.protocol;

import static io.orcastrike.core.internal.protocol.Times.RUN;
import static io.orcastrike.core.internal.protocol.Times.only;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.RandomCases;
import io.orcastrike.core.config.DroneInfo.State;
import io.orcastrike.core.internal.protocol.Message.Membership;
import io.orcastrike.core.internal.protocol.Message.Order;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a drone chooses among several leaders, and how it drops one. */
class SharedDroneTest extends DroneFixture {
  private static final long SECOND = 1_000_000_000L;
  private static final String OLDER = "20250101-000000-0001";
  private static final String NEWER = "20270101-000000-0001";

  @Test
  void answersRollCallWithoutPreparingAnything() {
    times.advance(7_000);

    assertThat(status())
        .isEqualTo(
            new Message.Status(
                "north", "1.2", State.IDLE, "", "", 7 * SECOND, 0, false, times.now().nanos()));
    assertThat(tick()).isEmpty();
  }

  @Test
  void tellsOtherLeadersForHowLongItIsBusy() {
    running();
    advance(63);
    run = NEWER;

    assertThat(status())
        .extracting(
            Message.Status::state,
            Message.Status::run,
            Message.Status::elapsedNanos,
            Message.Status::remainingNanos)
        .containsExactly(State.RUNNING, RUN, 63 * SECOND, 540 * SECOND);
  }

  @Test
  void tellsOnlyItsOwnLeaderWhereThePreparationIs() {
    invited();
    drone.preparingIn("Shop.prepare (Shop.java:7)");
    assertThat(status().location()).isEqualTo("Shop.prepare (Shop.java:7)");

    run = OLDER;
    assertThat(status().location()).isEmpty();

    drone.refused("policy", RefusalKind.OTHER, times.now());
    drone.cleanedUp();
    receive(invitation(times.now().nanos()));
    tick();
    assertThat(status())
        .extracting(Message.Status::run, Message.Status::location)
        .containsExactly(OLDER, "");
  }

  @Test
  void tellsOnlyAQueryWhichRunHoldsItAndWhichRunsWait() {
    callRoll();
    running();
    advance(60);
    run = NEWER;
    assertThat(Times.sent(callRoll(), Message.Runs.class)).isEmpty();
    run = OLDER;
    callRoll();

    assertThat(query().holder().id()).isEqualTo(RUN);
    assertThat(query().waiting()).map(RunSummary::id).containsExactly(OLDER, NEWER);

    times.advance(2_000);
    callRoll();
    times.advance(1_000);
    assertThat(query().waiting()).map(RunSummary::id).containsExactly(OLDER);
  }

  @Test
  void reportsItsHolderAndTheOldestRunsInOneMessage() {
    callRoll();
    running();
    advance(60);
    String wide = "\u20ac".repeat(999);
    for (int i = 199; i >= 100; i--) {
      receive(new Message.RollCall("", new RunSummary(i + wide, wide, wide, 1, 0)));
    }

    Message.Runs runs = query();

    assertThat(runs.holder().id()).isEqualTo(RUN);
    assertThat(runs.waiting()).hasSize(31);
    assertThat(runs.waiting().getFirst().id()).startsWith("100");
    Header header = new Header(Header.VERSION, RUN, leader, DRONE, 1, 0);
    assertThat(Codec.encode(new Envelope(header, runs))).hasSizeLessThan(Codec.MAX_BYTES / 4);
  }

  private Message.Runs query() {
    return Times.sent(receive(new Message.RollCall("1.2", null)), Message.Runs.class).getFirst();
  }

  @ParameterizedTest
  @ValueSource(longs = {-200_000, 90_000, 86_400_000})
  void acceptsInvitationWhateverTheClocksSay(long aheadMillis) {
    long leaderTime = times.now().wall();
    times.stepWall(aheadMillis);

    receive(++number, leaderTime, invitation(status().nonce()));

    assertThat(only(tickAndAdmit(), Effect.Prepare.class)).hasSize(1);
  }

  @Test
  void preparesNothingWithoutAPlaceAndTurnsToTheNextRun() {
    receive(invitation(times.now().nanos()));
    assertThat(only(tick(), Effect.Prepare.class)).isEmpty();
    assertThat(only(answered(Membership.NOT_YET, 1), Effect.Prepare.class)).isEmpty();

    assertThat(status().state()).isEqualTo(State.IDLE);
    run = NEWER;
    assertThat(only(invited(), Effect.Prepare.class)).hasSize(1);
  }

  @Test
  void waitsFiveSecondsForAPlace() {
    receive(invitation(times.now().nanos()));
    tick();

    assertThat(only(advanceAlone(4), Effect.Release.class)).isEmpty();
    assertThat(only(advanceAlone(1), Effect.Release.class)).hasSize(1);
  }

  @Test
  void hearsAllWaitingRunsBeforeChoosingAfterARestart() {
    drone.awaitInvitations(times.now());
    assertThat(invited()).isEmpty();
    times.advance(1_000);
    run = OLDER;
    assertThat(invited()).isEmpty();
    times.advance(500);

    assertThat(only(tickAndAdmit(), Effect.Prepare.class))
        .map(Effect.Prepare::run)
        .containsExactly(OLDER);
  }

  @Test
  void givesBackItsPlaceWhenItExits() {
    invited();

    assertThat(Times.sent(drone.exit(times.now()), Message.Status.class))
        .map(Message.Status::run)
        .containsExactly("");
  }

  @Test
  void namesBothVersionsOfOrcaToALeaderWithAnotherProtocol() {
    Header later = new Header(99, RUN, leader, leader, 1, 0);
    byte[] rollCall = Codec.encode(new Envelope(later, new Message.RollCall("7.1", null)));

    assertThat(drone.mismatch(later, Codec.peekOrcaVersion(rollCall)).orElseThrow())
        .startsWith("the leader uses Orca 7.1 (protocol version 99) and this drone uses Orca 1.2 (")
        .endsWith("upgrade the drone");
    assertThat(drone.mismatch(later.withVersion(2), "").orElseThrow())
        .startsWith("the leader uses protocol version 2 and")
        .endsWith("upgrade the leader");
  }

  @Test
  void servesEveryLeaderButThoseOfANewerMinorRelease() {
    Header from = new Header(Header.VERSION, RUN, leader, leader, 1, 0);

    assertThat(List.of("1.1.7", "1.2.0", "1.2.9", "1.2.10-SNAPSHOT", "", "unknown"))
        .allSatisfy(version -> assertThat(drone.mismatch(from, version)).isEmpty());
    assertThat(List.of("1.3.0-SNAPSHOT", "1.10.0", "2.0.0"))
        .allSatisfy(version -> assertThat(drone.mismatch(from, version)).isPresent());
    assertThat(drone.mismatch(from, "1.3.0"))
        .contains("the leader uses Orca 1.3.0 and this drone uses Orca 1.2; upgrade the drone");
  }

  @Test
  void ignoresReplayedInvitation() {
    Message.Invitation recorded = invitation(status().nonce());
    times.advance(5_001);

    receive(recorded);
    assertThat(tick()).isEmpty();

    receive(new Message.Offer(times.now().nanos(), "shop.jar", Demand.NONE));
    tick();
    run = OLDER;
    receive(recorded);
    assertThat(Times.sent(advanceAlone(1), Message.Reserve.class))
        .containsExactly(new Message.Reserve(false));
  }

  @Test
  void ignoresWhatTheLeaderSentBeforeTheInvitation() {
    number = 100;
    joined();

    assertThat(receive(99, new Message.Acknowledgement(Membership.NOT_YET, "", 1, 0, 1))).isEmpty();
  }

  @Test
  void leavesDeadLeaderWhoseAnswersAreReplayed() {
    joined();
    List<Effect> effects = new ArrayList<>();

    for (int second = 0; second < 30; second++) {
      receive(number, new Message.Acknowledgement(Membership.WELCOME, "", 1, times.in(-1), 1));
      effects.addAll(advanceAlone(1));
    }

    assertThat(only(effects, Effect.Release.class)).hasSize(1);
  }

  @Test
  void takesTheOldestWaitingRunWhenItBecomesFree() {
    long t0 = running();
    for (String waiting : List.of(NEWER, OLDER, "20280101-000000-0001")) {
      run = waiting;
      assertThat(invited()).isEmpty();
    }
    run = RUN;
    order(Order.RELEASE, t0);
    drone.cleanedUp();

    run = OLDER;
    assertThat(only(tickAndAdmit(), Effect.Prepare.class))
        .map(Effect.Prepare::run)
        .containsExactly(OLDER);
  }

  @Test
  void forgetsRunThatNoLongerInvites() {
    long t0 = running();
    run = OLDER;
    invited();
    run = RUN;
    advance(6);
    order(Order.RELEASE, t0);
    drone.cleanedUp();

    assertThat(tick()).isEmpty();
  }

  @Test
  void leavesRunWithTooFewDronesAndReturnsWhenInvited() {
    joined();

    assertThat(only(answered(Membership.NOT_YET, 1), Effect.Release.class)).hasSize(1);
    assertThat(drone.mayBeInvitedBack()).isTrue();
    assertThat(only(invited(), Effect.Prepare.class)).hasSize(1);
  }

  @Test
  void stopsPreparingThirtySecondsAfterTheLeaderDied() {
    invited();
    advance(5);

    assertThat(only(advanceAlone(29), Effect.Release.class)).isEmpty();
    assertThat(only(advanceAlone(1), Effect.Release.class))
        .containsExactly(new Effect.Release("no response from the leader for 30 s"));
  }

  @Test
  void stopsPreparingWhenTheTeamIsComplete() {
    invited();

    assertThat(only(answered(Membership.NOT_NEEDED, 1), Effect.Release.class)).hasSize(1);
  }

  @Test
  void letsNewerRunGoFirstAfterWaitingAnHourForAStart() {
    joined();
    assertThat(only(advance(3_599), Effect.Release.class)).isEmpty();
    assertThat(only(advance(1), Effect.Release.class)).hasSize(1);

    assertThat(invited()).isEmpty();
    run = NEWER;
    assertThat(only(invited(), Effect.Prepare.class)).hasSize(1);
    advance(5);
    run = RUN;
    assertThat(invited()).isEmpty();

    run = NEWER;
    advance(25);
    order(Order.RELEASE, 0);
    run = RUN;
    assertThat(only(invited(), Effect.Prepare.class)).map(Effect.Prepare::run).containsExactly(RUN);
  }

  @Test
  void leavesRunThatNeverEnds() {
    running();

    assertThat(only(advance(16 * 60 - 1), Effect.Release.class)).isEmpty();
    assertThat(only(advance(1), Effect.Release.class)).hasSize(1);
  }

  @Test
  void takesNoRunWhileThreadsOfTheLastOneRemainAndIsUnfitAfterTwoMinutes() {
    invited();
    order(Order.RELEASE, 0);
    run = NEWER;
    receive(invitation(times.now().nanos()));

    assertThat(advanceAlone(119)).isEmpty();
    assertThat(status().state()).isEqualTo(State.FINISHING);
    assertThat(status().run()).isEqualTo(RUN);
    assertThat(advanceAlone(1)).containsExactly(new Effect.Unfit());
  }

  @Test
  void takesNoRunWhileDraining() {
    drone.drain();

    assertThat(invited()).isEmpty();
    assertThat(status().draining()).isTrue();
  }

  /** The leader says anything at any time, and the test's code may never return. */
  @Test
  void isFreeInTimeWhateverLeaderAndTestDo() {
    Set<State> seen = new HashSet<>();
    for (int seed = 0; seed < RandomCases.times(40); seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      run = "run-" + seed;
      assertThat(only(invited(), Effect.Prepare.class)).hasSize(1);
      boolean prepares = random.nextInt(5) > 0;
      boolean goes = random.nextBoolean();
      boolean ends = random.nextBoolean();
      long t0 = 0;
      long limit = times.now().nanos() + 3_630 * SECOND;
      List<Effect> effects = new ArrayList<>();
      while (only(effects, Effect.Release.class).isEmpty()) {
        assertThat(times.now().nanos()).as("seed %s", seed).isLessThan(limit);
        times.advance(random.nextInt(4_000));
        effects.clear();
        long leaderTime = times.in(random.nextInt(-3_000, 3_000));
        Message welcome = new Message.Acknowledgement(Membership.WELCOME, "", 1, times.in(0), 99);
        effects.addAll(receive(++number, leaderTime, welcome));
        State state = status().state();
        seen.add(state);
        switch (random.nextInt(6)) {
          case 0 -> receive(invitation(times.now().nanos()));
          case 1 -> receive(start(t0 = times.in(random.nextBoolean() ? 9_000 : 86_400_000)));
          case 2 -> effects.addAll(go(goes ? t0 : 1));
          case 3 -> effects.addAll(prepares ? drone.prepared(Times.PREPARED, times.now()) : tick());
          default -> {
            if (ends && state == State.RUNNING) {
              effects.addAll(drone.ended(Slices.of(0, 1), Slices.last(Slices.sums()), times.now()));
            }
          }
        }
        if (!only(effects, Effect.Begin.class).isEmpty()) {
          limit = times.now().nanos() + 16 * 60 * SECOND;
        }
        effects.addAll(tick());
      }
    }
    assertThat(seen).contains(State.PREPARING, State.READY, State.RUNNING, State.FINISHING);
  }
}
