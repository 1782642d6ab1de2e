package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Metric.recovery;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.report.Baseline;
import io.orcastrike.report.OldBuild;
import io.orcastrike.report.ResultFiles;
import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunOutcome.BaselineVerdict;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.Probe;
import io.orcastrike.spi.ResultSink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pairs whose two builds are logs of what the test did to them. */
@Timeout(120)
@Tag("slow")
class PairRunTest {
  private static final OldBuild OLD = OldBuild.at(Map.of("build", "old"));
  private static final LoadProfile BRIEF = arrivalRate(perSecond(20)).hold(ofSeconds(5));
  private static final LoadProfile ENDLESS = arrivalRate(perSecond(20)).hold(ofHours(1));

  @TempDir Path folder;

  /** What happened, in order, such as {@code old setUp} or {@code new call 7 row 3}. */
  private final List<String> log = new CopyOnWriteArrayList<>();

  private LoadProfile profile = BRIEF;
  private UnaryOperator<Plan.Builder> more = plan -> plan;
  private Hook hook = _ -> {};

  private interface Hook {
    void at(String event) throws Exception;
  }

  private final class Shop implements LoadTest {
    private final Feeder<Integer> rows = Feeder.of("rows", List.of(1, 2, 3, 4, 5, 6, 7)).random();
    private String build = "";

    @Override
    public Plan plan(Parameters parameters) {
      build = parameters.text("build");
      return more.apply(
              Plan.named("shop")
                  .load("buyers", profile)
                  .scenario(
                      "buy",
                      it ->
                          it.step(
                              "pay",
                              () -> note("call %s row %s".formatted(it.number(), it.row(rows)))))
                  .feed(rows))
          .build();
    }

    @Override
    public Map<String, String> setUp(Parameters parameters) throws Exception {
      note("setUp");
      return Map.of();
    }

    @Override
    public void tearDown(Parameters parameters, Map<String, String> values) throws Exception {
      note("tearDown");
    }

    private void note(String event) throws Exception {
      hook.at(build + " " + event);
      log.add(build + " " + event);
    }
  }

  private Orca.Builder pair(OldBuild old) {
    return Orca.test(Shop::new)
        .parameter("build", "new")
        .maxLag(ofHours(1))
        .clock(new FreezeProofClock())
        .jvmWarmUp(JvmWarmUp.NONE)
        .results(ResultFiles.in(folder).against(old));
  }

  private RunReport storedOldRun() throws IOException {
    return stored().baseline().flatMap(BaselineResult::reference).orElseThrow();
  }

  private Conclusion stored() throws IOException {
    return ResultJson.readConclusion(folder.resolve(ResultJson.NAME));
  }

  private List<String> calls(String build) {
    return log.stream()
        .filter(it -> it.startsWith(build + " call"))
        .map(it -> it.substring(4))
        .toList();
  }

  @Test
  void givesBothBuildsTheSameLoadBetweenBothSetUpsAndTearDowns() throws Exception {
    hook =
        event -> {
          if (event.equals("old setUp") || event.startsWith("old call 99 ")) {
            Thread.sleep(2_000); // the old build is slow at both ends
          }
        };
    List<RunInfo> started = new CopyOnWriteArrayList<>();
    ResultSink sink =
        new ResultSink() {
          @Override
          public String name() {
            return "starts";
          }

          @Override
          public void started(RunInfo info) {
            started.add(info);
          }
        };

    RunReport report =
        pair(OLD).drones(2).sink(sink).requestLog(folder.resolve("log")).start().await();

    RunReport old = storedOldRun();
    assertThat(old.info().startedAt()).isEqualTo(report.info().startedAt());
    assertThat(old.info().parameters()).containsEntry("build", "old");
    assertThat(calls("old")).hasSize(100).containsExactlyInAnyOrderElementsOf(calls("new"));
    assertThat(log.subList(0, 2)).containsExactly("new setUp", "old setUp");
    assertThat(log.subList(202, log.size()))
        .containsExactlyInAnyOrder("new tearDown", "old tearDown");
    assertThat(started).extracting(RunInfo::runId).containsExactly(report.info().runId());
    try (Stream<Path> logs = Files.list(folder.resolve("log"))) {
      assertThat(logs).hasSize(2).allMatch(it -> it.toString().contains(report.info().runId()));
    }
  }

  @Test
  void failsASlowerBuildUnlessItIsAccepted() throws Exception {
    hook = event -> Thread.sleep(event.startsWith("new call") ? 300 : 20);

    assertThat(pair(OLD).start().outcome())
        .returns(99, RunOutcome::exitCode)
        .returns(Optional.of(BaselineVerdict.WORSE), RunOutcome::baselineVerdict);
    assertThat(folder.resolve("comparison.json")).content().contains("SLOWER");
    assertThat(pair(OLD.accepting()).start().outcome().exitCode()).isZero();
  }

  @Test
  void ignoresTheAbortOfTheOldBuild() throws Exception {
    more = plan -> plan.threshold(p95().below(ofSeconds(1)).abort());
    hook = event -> Thread.sleep(event.startsWith("old call") ? 1_500 : 1);

    RunOutcome outcome = pair(OLD).start().outcome();

    assertThat(storedOldRun().verdict()).isEqualTo(Verdict.FAILED);
    assertThat(calls("old")).hasSize(100);
    assertThat(outcome.toString()).startsWith("BETTER");
  }

  @Test
  void endsBothRunsOnTheAbortOfTheNewBuild() throws Exception {
    profile = ENDLESS;
    more = plan -> plan.threshold(errorRate().below(0.01).abort());
    hook = failing("new call");

    assertThat(pair(OLD).start().outcome().toString()).startsWith("FAILED");
    assertThat(log).contains("old tearDown", "new tearDown");
  }

  private static Hook failing(String prefix) {
    return event -> {
      if (event.startsWith(prefix)) {
        throw new IOException("status 500");
      }
    };
  }

  @ParameterizedTest
  @ValueSource(strings = {"old setUp", "new setUp", "old call"})
  void stopsBothRunsAtAnyStage(String stage) throws Exception {
    profile = ENDLESS;
    CountDownLatch reached = new CountDownLatch(1);
    hook =
        event -> {
          if (event.startsWith(stage)) {
            reached.countDown();
            Thread.sleep(stage.endsWith("setUp") ? ofHours(1) : Duration.ZERO);
          }
        };
    Run run = pair(OLD).start();
    reached.await();

    run.stop("enough");

    assertThat(run.outcome().exitCode()).isEqualTo(Verdict.INTERRUPTED.exitCode());
    assertThat(storedOldRun().verdict()).isEqualTo(Verdict.INTERRUPTED);
  }

  @Test
  void judgesTheNewBuildAloneIfTheOldOneCannotBeSetUp() throws Exception {
    hook = failing("old setUp");

    RunOutcome outcome = pair(OLD).start().outcome();

    assertThat(outcome.report().verdict()).isEqualTo(Verdict.PASSED);
    assertThat(outcome.exitCode()).isEqualTo(98);
    assertThat(stored().comparison().orElseThrow().doubts())
        .singleElement()
        .asString()
        .contains("the old build's run was NOT PREPARED", "status 500");
  }

  @Test
  void sendsNoLoadIfTheNewBuildCannotBeSetUp() throws Exception {
    hook = failing("new setUp");

    assertThat(pair(OLD).start().outcome().exitCode()).isEqualTo(Verdict.NOT_PREPARED.exitCode());
    assertThat(log).noneMatch(it -> it.contains("call"));
  }

  @Test
  void refusesAMisspelledParameterBeforeTheLoad() throws Exception {
    RunOutcome outcome = pair(OldBuild.at(Map.of("biuld", "old"))).start().outcome();

    assertThat(outcome.exitCode()).isEqualTo(Verdict.USAGE.exitCode());
    assertThat(outcome.report().reasons()).singleElement().asString().contains("\"biuld\"");
    assertThat(log).noneMatch(it -> it.contains("call"));
  }

  @Test
  void refusesWhatCannotBePaired() {
    assertRefused(() -> pair(OldBuild.at(Map.of("BUILD", "new"))).start(), "the same parameters");
    assertRefused(() -> pair(OLD).on(Swarm.on(new InProcessTransport())).start(), "a swarm");
    assertRefused(() -> pair(OLD).probe(new IdleProbe()).start(), "a probe");
    assertRefused(
        () -> ResultFiles.in(folder).against(Baseline.in(folder)).against(OLD), "a baseline");
    assertRefused(
        () -> ResultFiles.in(folder).against(OLD).against(Baseline.in(folder)), "a baseline");
    profile = ENDLESS;
    more =
        plan ->
            plan.disrupt("restart", ofSeconds(30), () -> {})
                .threshold(recovery("restart").below(ofSeconds(20)));
    assertRefused(() -> pair(OLD).start(), "a disruption");

    assertThat(log).isEmpty();
    assertThat(folder).isEmptyDirectory();
  }

  private static final class IdleProbe implements Probe {
    @Override
    public String name() {
      return "idle";
    }

    @Override
    public AutoCloseable start(Recorder recorder) {
      return () -> {};
    }
  }

  private static void assertRefused(ThrowingCallable start, String what) {
    assertThatIllegalArgumentException()
        .isThrownBy(start)
        .withMessageStartingWith("a pair cannot have " + what);
  }
}
