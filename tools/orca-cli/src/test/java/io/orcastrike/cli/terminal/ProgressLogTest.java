package io.orcastrike.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.cli.Examples;
import io.orcastrike.cli.TestConsole;
import io.orcastrike.fixtures.Disrupted;
import io.orcastrike.report.ProgressLog;
import io.orcastrike.result.Interval;
import io.orcastrike.result.Progress;
import io.orcastrike.result.internal.DroneStatusData;
import io.orcastrike.result.internal.IntervalData;
import io.orcastrike.result.internal.IntervalDataBuilder;
import io.orcastrike.result.internal.ProgressData;
import io.orcastrike.result.internal.StatsData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ProgressLogTest {
  @Test
  void formatsKeyValueLine() {
    assertThat(line(Examples.progress()))
        .isEqualTo(
            "t=72s planned=2000/s started=920/s last=10s requests=1000/s failed=0% median=2.50ms"
                + " p95=4.75ms p99=4.95ms failed_thresholds=1");
  }

  @Test
  void leavesOutWhatIsOlderThanTenSeconds() {
    assertThat(line(Examples.withoutSuccesses(5, 1_000)))
        .contains(" last=10s requests=1000/s failed=50% median=", " failed_iterations=5000 ");
    assertThat(line(Examples.withoutSuccesses(10, 7)))
        .endsWith(" last=10s requests=7/s failed=100% failed_iterations=70 failed_thresholds=1");
  }

  @Test
  void showsNoEarlierTimesWhileRequestsHang() {
    assertThat(line(Examples.withoutSuccesses(10, 0)))
        .endsWith(" last=10s requests=0/s failed=- failed_thresholds=1");
  }

  @Test
  void namesADisruptionDuringItsExcusedPeriod() {
    var restart = Disrupted.by("restart db").start(Duration.ofSeconds(70)).build();
    var progress = ProgressData.toBuilder(Examples.progress()).disruptions(List.of(restart));

    assertThat(line(progress.build())).contains(" disruption=\"restart db\" ");
  }

  @Test
  void beginsWithTheLoad() {
    List<String> lines = new ArrayList<>();
    new ProgressLog(lines::add).started(Examples.INFO);

    assertThat(lines)
        .containsExactly(
            "run=20261122-150000-7f3a plan=shop"
                + " load=\"2,000 arrivals a second for 4 minutes, after a warm-up of 1 minute\"");
  }

  @Test
  void showsThatTheTestWorksDuringTheWarmUp() {
    assertThat(line(Examples.warmingUp()))
        .startsWith(
            "t=10s state=warm-up users=412 last=10s requests=1000/s failed=0% median=2.50ms ")
        .doesNotContain("thresholds", "drones");
  }

  @Test
  void saysWhyTheLoadIsNotAsPlanned() {
    assertThat(line(Examples.crowded())).contains(" note=\"Orca's machine was too busy: ");
  }

  @Test
  void showsArrivalsInTheUnitOfThePlan() {
    List<String> lines = new ArrayList<>();
    ProgressLog log = new ProgressLog(lines::add);

    log.started(Examples.hourly());
    log.progressed(Examples.oneArrivalInTenSeconds());

    assertThat(lines.getLast()).startsWith("t=72s planned=360/h started=360/h ");
  }

  @Test
  void showsUsersInsteadOfATargetRate() {
    assertThat(line(ProgressData.toBuilder(Examples.progress()).hasOnlyUsers(true).build()))
        .startsWith("t=72s users=412 last=10s requests=");
  }

  @Test
  void printsALineEveryTenSeconds() {
    TestConsole console = new TestConsole();
    ProgressLog lines = new ProgressLog(console.console().screen()::line);
    for (int second = 0; second <= 30; second++) {
      lines.progressed(at(second));
    }
    assertThat(console.err().lines().map(line -> line.replaceAll(" .*", "")))
        .containsExactly("t=10s", "t=20s", "t=30s");
  }

  @Test
  void saysOnceWhatItWaitsForAfterTheLoad() {
    List<String> lines = new ArrayList<>();
    ProgressLog log = new ProgressLog(lines::add);

    log.progressed(Examples.finishing());
    log.progressed(Examples.finishing());

    assertThat(lines)
        .singleElement()
        .asString()
        .startsWith("t=306s state=finishing running=412 last=10s requests=")
        .doesNotContain("left to finish");
  }

  @Test
  void mentionsTheDeadlineOnlyWhenItIsNear() {
    assertThat(finishingWithin(29)).doesNotContain("left to finish");
    assertThat(finishingWithin(20))
        .endsWith(
            " note=\"iterations have 20 s left to finish, though a request that is under way may"
                + " get more\"");
    assertThat(finishingWithin(0))
        .contains(" waiting_for=last_requests ")
        .doesNotContain("left to finish");
  }

  private static String finishingWithin(int seconds) {
    return line(
        ProgressData.toBuilder(Examples.finishing())
            .graceLeft(Optional.of(Duration.ofSeconds(seconds)))
            .build());
  }

  @Test
  void showsNoErrorRateBeforeARequestHasEnded() {
    assertThat(
            line(ProgressData.toBuilder(at(10)).measured(StatsData.NONE).recent(List.of()).build()))
        .contains(" failed=- ")
        .doesNotContain("median");
  }

  @Test
  void averagesTheRequestRateOfUsers() {
    Progress users = ProgressData.toBuilder(at(10)).hasOnlyUsers(true).build();
    List<Interval> recent = new ArrayList<>(users.recent());
    recent.set(
        9, IntervalDataBuilder.builder((IntervalData) recent.get(9)).succeededRequests(0).build());

    assertThat(line(ProgressData.toBuilder(users).recent(recent).build()))
        .contains(" requests=900/s ");
  }

  @Test
  void printsOneLineWhenVerificationBegins() {
    List<String> lines = new ArrayList<>();
    ProgressLog log = new ProgressLog(lines::add);
    for (int second : new int[] {3, 14}) {
      log.progressed(ProgressData.toBuilder(at(second)).state(Progress.State.VERIFYING).build());
    }
    assertThat(lines).containsExactly("t=3s state=verifying");
  }

  @Test
  void printsOneLineWhileALedgerSettles() {
    List<String> lines = new ArrayList<>();
    ProgressLog log = new ProgressLog(lines::add);
    for (int left : new int[] {30, 29}) {
      log.progressed(
          ProgressData.toBuilder(at(3))
              .state(Progress.State.VERIFYING)
              .settling(Optional.of(Duration.ofSeconds(left)))
              .build());
    }
    assertThat(lines)
        .containsExactly(
            "t=3s state=verifying", "state=verifying: waiting 30s for late duplicates");
  }

  @Test
  void reportsLostDrones() {
    List<Progress.DroneStatus> silent =
        Examples.progress().drones().stream()
            .<Progress.DroneStatus>map(
                drone ->
                    new DroneStatusData(
                        drone.name(), false, false, 0, drone.health(), OptionalLong.of(0)))
            .toList();

    assertThat(line(at(10, silent))).endsWith(" lost_drones=2 note=\"no current data\"");
  }

  @Test
  void showsNoRatesWhileOneDroneIsBehind() {
    Progress.DroneStatus first = Examples.progress().drones().getFirst();
    Progress progress =
        at(
            10,
            List.of(
                first,
                new DroneStatusData("d2", true, true, 0, first.health(), OptionalLong.of(0))));

    assertThat(line(progress))
        .startsWith("t=10s planned=- started=- requests=- failed=- failed_thresholds=")
        .endsWith(" late_drones=1 note=\"no current data\"");
    assertThat(
            LiveBlock.lines(
                Examples.report().info(),
                progress,
                new TestConsole().console().screenCapabilities(),
                120))
        .anyMatch(line -> line.matches("now +no current data"))
        .anyMatch(line -> line.contains("1 working, 1 not reporting"));
  }

  @Test
  void saysThatTheLeaderIsBehind() {
    Progress.DroneStatus drone =
        new DroneStatusData("d1", true, false, 0, Optional.empty(), OptionalLong.of(0));

    assertThat(line(ProgressData.toBuilder(at(10, List.of(drone))).isLeaderBehind(true).build()))
        .endsWith(" note=\"no current data: the leader is behind\"");
  }

  private static String line(Progress progress) {
    List<String> lines = new ArrayList<>();
    new ProgressLog(lines::add).progressed(progress);
    return lines.getFirst();
  }

  private static Progress at(int second) {
    return at(second, Examples.progress().drones());
  }

  private static Progress at(int second, List<Progress.DroneStatus> drones) {
    Progress plain = Examples.progress();
    return ProgressData.toBuilder(plain).elapsed(Duration.ofSeconds(second)).drones(drones).build();
  }
}
