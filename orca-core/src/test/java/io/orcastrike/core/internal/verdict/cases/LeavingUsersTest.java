package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.api.Users;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.ReportedFault.Part;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Users leave permanently, most of them because their login is refused. */
class LeavingUsersTest extends Cases {
  private static final String REASON = "no login";
  private static final Users TEN = users(10).hold(ofSeconds(20));

  private final List<Long> refusedUsers = new CopyOnWriteArrayList<>();

  @Case
  void countsTheRestOfTheTimeAsFailedAndTheLoginOnce(int drones) throws Exception {
    refuseLogins(TEN, 4);

    RunReport report = assertFails(drones, Kind.FAILED_TIME);

    assertFailedTime(report, 0.4);
    assertThat(refusedUsers).containsExactlyInAnyOrder(0L, 1L, 2L, 3L);
    assertThat(report.faults(Fault.UsersLeft.class)).containsExactly(left(4, 10));
    assertThat(report.iterationTotals().failed()).isEqualTo(4);
    assertThat(report.iterationTotals().balanced()).isTrue();
    assertThat(report.measured().failed()).isEqualTo(4);
    assertThat(report.errors())
        .extracting(ErrorGroup::message, ErrorGroup::count)
        .containsExactlyInAnyOrder(
            tuple("IOException: refused", 4L), tuple("the user left: " + REASON, 4L));
  }

  @Case
  void warnsIfFewLeft(int drones) throws Exception {
    refuseLogins(TEN, 1);

    RunReport report = assertVerdict(drones, Verdict.PASSED);

    assertThat(report.faults(Fault.UsersLeft.class)).containsExactly(left(1, 10));
    assertThat(report.validity()).isEqualTo(Validity.NOT_AS_PLANNED);
  }

  @Case
  void failsEvenIfOneUserLeftInTheWarmUp(int drones) throws Exception {
    refuseLogins(users(3).hold(ofSeconds(20)).warmUp(ofSeconds(5)), 1);

    assertFailedTime(assertFails(drones, Kind.FAILED_TIME), 1.0 / 3);
  }

  @Case
  void staysAwayWhenTheLoadRisesAgain(int drones) throws Exception {
    // User 0 is planned for 25 s, and all users together for 69 s.
    refuseLogins(
        users(3)
            .hold(ofSeconds(10))
            .rampTo(0, ofSeconds(3))
            .hold(ofSeconds(8))
            .rampTo(3, ofSeconds(3))
            .hold(ofSeconds(11)),
        1);

    assertFailedTime(assertFails(drones, Kind.FAILED_TIME), 25.0 / 69);
    assertThat(refusedUsers).containsExactly(0L);
  }

  @Case
  void doesNotBlameSlowIterationsForThePace(int drones) throws Exception {
    refuseLogins(TEN.pacing(ofSeconds(2)).newSessionPerIteration(), 4);

    assertThat(assertFails(drones, Kind.FAILED_TIME).faults(Fault.PaceMissed.class)).isEmpty();
    assertThat(refusedUsers).hasSize(4);
  }

  @Case
  void checksThePaceOfThoseWhoStay(int drones) throws Exception {
    refuseLogins(TEN.pacing(ofMillis(400)), 1);

    assertThat(assertVerdict(drones, Verdict.PASSED).faults(Fault.PaceMissed.class))
        .extracting(Fault.PaceMissed::planned)
        .containsExactly(9 * 50L);
  }

  @Case
  void runsOutOfTimeAlthoughAUserLeft(int drones) throws Exception {
    refuseLogins(iterations(10_000).users(12).maxDuration(ofSeconds(10)), 1);

    RunReport report = assertVerdict(drones, Verdict.NOT_COMPLETED);

    assertThat(report.faults(Fault.OutOfTime.class)).hasSize(1);
    assertThat(report.faults(Fault.UsersLeft.class)).containsExactly(left(1, 12));
  }

  @Case
  void losesNoLoadToLagOnceUsersHaveLeft(int drones) throws Exception {
    run.throttle(ofMillis(600), ofMillis(100), ofSeconds(20));
    refuseLogins(TEN, 10);

    RunReport report = assertVerdict(drones, Verdict.FAILED);

    assertFailedTime(report, 1);
  }

  @Case
  void countsTheTimeOfClosingTheStateAsFailed(int drones) throws Exception {
    plan.load("staff", TEN)
        .scenario(
            "work",
            it -> {
              it.<AutoCloseable, RuntimeException>userState("cart", () -> () -> run.sleep(5_000));
              it.leave(REASON);
            });

    assertFailedTime(assertFails(drones, Kind.FAILED_TIME), 1);
  }

  @Case
  void failsIfAllLeftHoweverLate(int drones) throws Exception {
    plan.load("staff", TEN)
        .scenario(
            "work",
            it -> {
              call(it, "page", 100);
              if (now() > 19) {
                it.leave(REASON);
              }
            });

    assertThat(assertVerdict(drones, Verdict.FAILED).faults())
        .containsExactly(new Fault.WorkloadAbandoned(left(10, 10), 0));
  }

  @Case
  void leavesFixedIterationsToTheOthers(int drones) throws Exception {
    refuseLogins(iterations(120).users(12), 1);

    RunReport report = assertVerdict(drones, Verdict.PASSED);

    assertThat(report.iterationTotals().succeeded()).isEqualTo(119);
    assertThat(report.faults(Fault.UsersLeft.class)).containsExactly(left(1, 12));
  }

  @Case
  void endsFixedIterationsThatNobodyCanRun(int drones) throws Exception {
    refuseLogins(iterations(60).users(6), 6);

    RunReport report = assertVerdict(drones, Verdict.FAILED);

    assertThat(report.faults()).contains(new Fault.WorkloadAbandoned(left(6, 6), 54));
    assertThat(report.iterationTotals().balanced()).isTrue();
    assertThat(now()).isLessThan(5);
  }

  @Case
  void doesNotPassIfADroneHasNoUserForItsIterations(int drones) throws Exception {
    refuseLogins(iterations(300).users(3), 1).threshold(Metric.failedTime("staff").atMost(1));

    RunReport report = assertVerdict(drones, drones == 1 ? Verdict.PASSED : Verdict.FAILED);

    assertThat(report.iterationTotals().notReached()).isEqualTo(drones == 1 ? 0 : 99);
  }

  @Case
  void failsOnlyTheIterationOfAnArrival(int drones) throws Exception {
    refuseLogins(open(10, 10), 2);

    RunReport report = assertPasses(drones, Part.UNJUDGED);

    assertThat(report.iterationTotals().failed()).isEqualTo(2);
    assertThat(report.iterationTotals().succeeded()).isEqualTo(98);
    assertThat(report.errors()).anyMatch(error -> error.message().contains(REASON));
  }

  @Case
  void leavesAndClosesItsStateEvenIfTheTestCatchesTheException(int drones) throws Exception {
    List<Double> closedAt = new CopyOnWriteArrayList<>();
    plan.load("staff", users(3).hold(ofSeconds(20)))
        .scenario(
            "work",
            it -> {
              it.<AutoCloseable, RuntimeException>userState(
                  "cart", () -> () -> closedAt.add(now()));
              while (it.isActive()) {
                call(it, "page", 100);
                try {
                  it.leave(REASON);
                } catch (RuntimeException _) {
                  // like a test that continues after any error
                }
              }
            });

    RunReport report = assertVerdict(drones, Verdict.FAILED);

    assertThat(report.iterationTotals().started()).isEqualTo(3);
    assertThat(report.iterationTotals().failed()).isEqualTo(3);
    assertThat(report.measured().failed()).isEqualTo(3);
    assertThat(closedAt).hasSize(3).allMatch(second -> second < 1);
  }

  /** Refuses the login of the first users, who then leave from within a group and a factory. */
  private Plan.Builder refuseLogins(LoadProfile load, int refused) {
    return plan.load("staff", load)
        .scenario(
            "work",
            it -> {
              it.userState("login", () -> it.step("enter", () -> logIn(it, it.user() < refused)));
              call(it, "page", 100);
              it.pause(ofSeconds(1));
            });
  }

  private String logIn(Iteration it, boolean isRefused) throws Exception {
    try {
      call(it, "log in", 10, isRefused);
    } catch (IOException _) {
      refusedUsers.add(it.user());
      it.leave(REASON);
    }
    return "token";
  }

  private static Fault.UsersLeft left(int users, int of) {
    return new Fault.UsersLeft("staff", users, of, REASON);
  }

  private static void assertFailedTime(RunReport report, double share) {
    assertThat(failed(report))
        .filteredOn(each -> each.kind() == Kind.FAILED_TIME)
        .singleElement()
        .satisfies(each -> assertThat(each.observed()).hasValueCloseTo(share, within(0.005)));
  }
}
