package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static io.orcastrike.core.ReportFaults.notices;
import static io.orcastrike.core.ReportFaults.warnings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.ArrivalRate.WhenFull;
import io.orcastrike.api.Feeder;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.client.ClientContext;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.IterationTotalsBuilder;
import io.orcastrike.result.internal.wording.ReportedFault;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests in-process runs that end normally. */
@Timeout(60)
class LocalRunTest {
  @TempDir Path folder;

  @Test
  void mergesThreeDronesIntoExactResult() throws Exception {
    Queue<Long> numbers = new ConcurrentLinkedQueue<>();
    Script script =
        new Script()
            .load(
                arrivalRate(perSecond(19)).hold(Duration.ofSeconds(1)),
                it -> {
                  numbers.add(it.number());
                  it.step("ask", () -> it.check("mostly", it.number() % 4 > 0));
                });
    RunReport report =
        script
            .run()
            .thresholds(List.of(Metric.checkRate("mostly").atLeast(0.7)))
            .drones(3)
            .start()
            .await();

    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.PASSED);
    assertThat(report.hasAllData()).isTrue();
    assertThat(report.iterationTotals())
        .isEqualTo(
            IterationTotalsBuilder.builder()
                .planned(19)
                .started(19)
                .succeeded(19)
                .dropped(IterationTotals.Dropped.ZERO)
                .build());
    assertThat(numbers)
        .containsExactlyInAnyOrderElementsOf(LongStream.range(0, 19).boxed().toList());
    assertThat(report.drones()).hasSize(3);
    assertThat(report.drones())
        .extracting(DroneResult::state)
        .containsOnly(DroneResult.State.COMPLETE);
    assertThat(report.drones())
        .extracting(drone -> drone.iterationTotals().started())
        .containsExactly(7L, 6L, 6L);
    assertThat(report.drones())
        .extracting(DroneResult::name)
        .containsExactly("drone-1", "drone-2", "drone-3");
    assertThat(report.drones()).extracting(DroneResult::process).doesNotHaveDuplicates();
    assertThat(report.measured().step("ask").succeeded()).isEqualTo(19);
    assertThat(report.drones()).extracting(DroneResult::requests).containsExactly(7L, 6L, 6L);
    assertThat(
            report.drones().stream()
                .map(DroneResult::requestTimesMicros)
                .reduce(Distribution::plus))
        .contains(report.measured().timesMicros());
    assertThat(report.checks())
        .singleElement()
        .matches(check -> check.passed() == 14 && check.failed() == 5);
    assertThat(notices(report)).isEmpty();
  }

  @Test
  void callsLifecycleMethodsOnceInOrder() throws Exception {
    Script script = new Script();
    RunReport report = script.run().drones(3).start().await();
    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(script.calls())
        .containsExactly(
            "setUp", "prepare", "prepare", "prepare", "cleanup", "cleanup", "cleanup", "tearDown");
  }

  @Test
  void supportsMoreDronesThanIterations() throws Exception {
    RunReport report = new Script().load(iterations(2), _ -> {}).run().drones(4).start().await();
    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.PASSED);
    assertThat(report.iterationTotals().succeeded()).isEqualTo(2);
    assertThat(report.drones())
        .hasSize(4)
        .extracting(DroneResult::state)
        .containsOnly(DroneResult.State.COMPLETE);
  }

  @Test
  void passesSetUpResultToDronesAndTearDown() throws Exception {
    Queue<Map<String, String>> seen = new ConcurrentLinkedQueue<>();
    Map<String, String> values = Map.of("url", "http://localhost:1", "snow", "\u2603\"\n");
    Script script =
        new Script()
            .setUp(_ -> values)
            .prepare(context -> seen.add(context.values()))
            .tearDown(seen::add);
    assertThat(script.run().drones(2).start().await().verdict()).isEqualTo(Verdict.PASSED);
    assertThat(seen).containsExactly(values, values, values);
  }

  @Test
  void passesParametersToEveryDrone() throws Exception {
    Script script =
        new Script()
            .plan(
                parameters -> Script.plan(iterations(parameters.integer("total", 1)), Script::step))
            .prepare(context -> context.result("colour", context.parameters().text("colour")));
    RunReport report =
        script.run().parameter("total", "5").parameter("colour", "blue").drones(2).start().await();
    assertThat(report.iterationTotals().succeeded()).isEqualTo(5);
    assertThat(report.drones()).allMatch(drone -> drone.results().equals(Map.of("colour", "blue")));
    assertThat(warnings(report)).isEmpty();
  }

  @Test
  void warnsAboutUnusedParameter() throws Exception {
    Script script =
        new Script()
            .prepare(context -> context.parameters().text("asked in prepare", ""))
            .tearDown(_ -> {});
    RunReport report =
        script.run().parameter("asked in prepare", "1").parameter("raet", "2").start().await();
    assertThat(warnings(report))
        .map(ReportedFault::toString)
        .containsExactly("parameter \"raet\" is not used; the test reads only [asked in prepare]");
  }

  @Test
  void warnsAboutParameterOfTestThatReadsNone() throws Exception {
    RunReport report = new Script().run().parameter("target", "1").start().await();
    assertThat(warnings(report))
        .map(ReportedFault::toString)
        .containsExactly("parameter \"target\" is not used; the test reads no parameters");
  }

  @Test
  void overridesAndReadsParameterInAnotherSpelling() throws Exception {
    Script script =
        new Script().prepare(drone -> drone.result("target", drone.parameters().text("target")));
    List<Set<String>> asked = new CopyOnWriteArrayList<>();

    RunReport report =
        script
            .run()
            .parameter("target", "dev")
            .parameters(Map.of("TARGET", "staging"))
            .onParametersAsked(asked::add)
            .start()
            .await();

    assertThat(report.drones().getFirst().results()).containsEntry("target", "staging");
    assertThat(warnings(report)).isEmpty();
    assertThat(asked).containsExactly(Set.of("target"));
  }

  @Test
  void warnsAboutUnusedParameterInDebugRun() throws Exception {
    Script script = new Script().prepare(context -> context.parameters().text("target", ""));

    DebugRun run = DebugRun.of(script.run().parameter("target", "1").parameter("taget", "2"));

    assertThat(run.warnings())
        .filteredOn(warning -> warning.startsWith("parameter"))
        .containsExactly("parameter \"taget\" is not used; the test reads only [target]");
  }

  @Test
  void doesNotWarnAboutUnusedParametersWhenTestEndsEarly() throws Exception {
    Script script =
        new Script()
            .setUp(
                _ -> {
                  throw new IllegalStateException("no target");
                })
            .prepare(context -> context.parameters().text("colour"));
    RunReport report = script.run().parameter("colour", "blue").start().await();
    assertThat(report.verdict()).isEqualTo(Verdict.NOT_PREPARED);
    assertThat(warnings(report)).isEmpty();
  }

  @Test
  void groupsFreeFormResultsByDrone() throws Exception {
    Script script = new Script().prepare(context -> context.result("who", context.name()));
    RunReport report = script.run().drones(2).start().await();
    assertThat(report.drones())
        .extracting(DroneResult::results)
        .containsExactly(Map.of("who", "drone-1"), Map.of("who", "drone-2"));
  }

  @Test
  void keepsSetupApartFromFreeFormResults() throws Exception {
    Script script =
        new Script()
            .prepare(
                context -> {
                  context.result("setup.colour", "blue");
                  ClientContext.of(context).reportSetup("TLS", "JDK");
                  ClientContext.of(context).reportSetup("TLS", "BoringSSL");
                  ClientContext.of(context).reportSetup("TLS", "JDK");
                });
    RunReport report = script.run().start().await();
    DroneResult drone = report.drones().getFirst();
    assertThat(drone.setup()).isEqualTo(Map.of("TLS", List.of("BoringSSL", "JDK")));
    assertThat(drone.results()).isEqualTo(Map.of("setup.colour", "blue"));
    assertThat(report.setup()).isEqualTo(Map.of("TLS", "BoringSSL, JDK"));
  }

  @Test
  void reportsTheFirstTenDistinctWarningsOfClients() throws Exception {
    Script script =
        new Script()
            .prepare(
                context -> {
                  for (int i = 0; i < 40; i++) {
                    ClientContext.of(context).warn("trouble " + i / 2);
                  }
                });

    RunReport report = script.run().start().await();

    assertThat(report.drones().getFirst().warnings()).hasSize(10).endsWith("trouble 9");
    assertThat(report.warnings().toString()).contains("trouble 9");
  }

  @Test
  void judgesStepByItsMaskedName() throws Exception {
    Script script =
        new Script()
            .plan(
                parameters ->
                    Plan.named("tiny")
                        .load("load", iterations(3))
                        .scenario(
                            "scenario",
                            it -> it.step("key " + parameters.secret("key").reveal(), () -> {}))
                        .threshold(Metric.max().step("key ***").below(Duration.ofHours(1)))
                        .build());

    RunReport report = script.run().secrets(_ -> Optional.of("sesame")).start().await();

    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(report.toString()).doesNotContain("sesame");
  }

  @Test
  void leaderMasksSecretsThatOnlyItsDronesRead() throws Exception {
    Script script =
        new Script()
            .prepare(context -> context.parameters().secret("token"))
            .tearDown(
                _ -> {
                  throw new IllegalStateException("the server said sesame");
                });

    RunReport report = script.run().secrets(_ -> Optional.of("sesame")).start().await();

    assertThat(report.warnings().toString()).contains("the server said ***");
  }

  @Test
  void masksSecretsEverywhere() throws Exception {
    Script script =
        new Script()
            .prepare(
                context -> {
                  String secret = context.parameters().secret("token").reveal();
                  context.parameters().secret("short").reveal();
                  context.result("session", "as " + secret);
                  ClientContext.of(context).reportSetup("login", "as " + secret);
                  ClientContext.of(context).warn("cannot reach " + secret);
                })
            .load(
                iterations(3),
                _ -> {
                  throw new IllegalStateException("denied for sesame-open-sesame");
                })
            .cleanup(
                _ -> {
                  throw new IllegalStateException("still open: sesame-open-sesame");
                });
    RunReport report =
        script
            .run()
            .secrets(name -> Optional.of(name.equals("token") ? "sesame-open-sesame" : "sesame"))
            .start()
            .await();
    assertThat(report.iterationTotals().failed()).isEqualTo(3);
    assertThat(report.errors().getFirst().samples()).isNotEmpty();
    assertThat(report.errors().getFirst().message()).contains("denied for ");
    assertThat(report.drones().getFirst().results()).containsKey("session");
    assertThat(report.setup().get("login")).startsWith("as ").doesNotContain("sesame");
    assertThat(warnings(report))
        .map(ReportedFault::toString)
        .anyMatch(warning -> warning.contains("still open"));
    assertThat(report.toString()).doesNotContain("sesame").doesNotContain("-open-");
  }

  @Test
  void failsAtStartWhenFeederFileIsMissing() {
    Script script =
        new Script()
            .plan(
                _ ->
                    Plan.named("tiny")
                        .load("load", iterations(3))
                        .scenario("scenario", _ -> {})
                        .feed(Feeder.csv("no-such-file.csv"))
                        .build());
    assertThatThrownBy(() -> script.run().start()).hasMessageContaining("no-such-file.csv");
    assertThat(script.calls()).isEmpty();
  }

  @Test
  void rejectsNondeterministicPlanAndReportsFirstDifference() throws Exception {
    Queue<Integer> totals = new ConcurrentLinkedQueue<>(List.of(5, 6, 7));
    Script script = new Script().plan(_ -> Script.plan(iterations(totals.remove()), _ -> {}));
    RunReport report = script.run().drones(2).start().await();
    assertThat(report.verdict()).isEqualTo(Verdict.NOT_PREPARED);
    assertThat(report.reasons())
        .singleElement()
        .asString()
        .doesNotContain("joined")
        .contains(": its plan differs", "first at: load load");
    // The first refusal ends the run, so the other drone may not have prepared.
    assertThat(script.calls("cleanup")).isEqualTo(script.calls("prepare"));
  }

  @Test
  void releasesAllResourcesAfterRun() throws Exception {
    Set<String> before = Threads.dumped("orca-", folder);
    Script script =
        new Script()
            .plan(
                _ ->
                    Plan.named("tiny")
                        .load("arrivals", arrivalRate(perSecond(19)).hold(Duration.ofMillis(300)))
                        .scenario("a", it -> it.pause(Duration.ofMillis(5)))
                        .load(
                            "users",
                            users(3).pacing(Duration.ofMillis(20)).hold(Duration.ofMillis(300)))
                        .scenario("b", _ -> {})
                        .build());
    RunReport report = script.run().jvmWarmUp(JvmWarmUp.CODE).drones(3).start().await();
    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.PASSED);
    Threads.assertGoneToo("orca-", folder, before);
  }

  /** Runs by seed, all at once: whatever they do, their counts balance. */
  @Test
  void balancesCountsOfConcurrentRuns() throws Exception {
    List<Seeded> runs = new ArrayList<>();
    for (int seed = 0; seed < 24; seed++) {
      runs.add(new Seeded(seed));
    }
    for (Seeded each : runs) {
      each.stopIfPlanned();
    }
    for (int seed = 0; seed < runs.size(); seed++) {
      RunReport report = runs.get(seed).run.await();
      assertThat(report.iterationTotals().balanced())
          .as("seed %d: %s", seed, report.iterationTotals())
          .isTrue();
      assertThat(report.iterationTotals().started()).as("seed %d", seed).isPositive();
      assertThat(report.verdict())
          .as("seed %d: %s", seed, report.reasons())
          .isEqualTo(runs.get(seed).verdict);
      if (!runs.get(seed).isStopped()) {
        assertThat(report.hasAllData()).isTrue();
      }
      IterationTotals drones =
          report.drones().stream()
              .map(DroneResult::iterationTotals)
              .reduce(IterationTotals.ZERO, IterationTotals::plus);
      assertThat(drones).as("seed %d", seed).isEqualTo(report.iterationTotals());
    }
  }

  /** A run whose seed decides its plan and its verdict. */
  private static final class Seeded {
    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final Verdict verdict;
    private final Run run;

    Seeded(int seed) throws Exception {
      verdict =
          switch (seed % 6) {
            case 0 -> Verdict.INTERRUPTED;
            case 1 -> Verdict.NOT_COMPLETED;
            case 2 -> Verdict.PASSED;
            default -> Verdict.FAILED;
          };
      int drones = 1 + new SplittableRandom(seed).nextInt(4);
      run = new Script().plan(_ -> plan(seed)).run().seed(seed).drones(drones).start();
    }

    boolean isStopped() {
      return verdict == Verdict.INTERRUPTED || verdict == Verdict.NOT_COMPLETED;
    }

    void stopIfPlanned() throws InterruptedException {
      if (isStopped()) {
        begun.await();
        if (verdict == Verdict.INTERRUPTED) {
          run.stop("by seed");
        } else {
          run.abort("by seed");
        }
        stopped.countDown();
      }
    }

    private void hold(Iteration it) throws InterruptedException {
      begun.countDown();
      if (isStopped()) {
        stopped.await();
      }
    }

    private Plan plan(int seed) {
      SplittableRandom random = new SplittableRandom(seed);
      // A run that is to be stopped must not end by itself before its leader has seen the stop.
      Duration hour = Duration.ofHours(1);
      LoadProfile first = isStopped() ? users(1).pacing(hour).hold(hour) : iterations(1);
      Plan.Builder plan =
          Plan.named("plan " + seed).load("first", first).scenario("hold", this::hold);
      if (verdict == Verdict.PASSED) { // nothing here can fail, or be dropped or cut off
        return plan.load("arrivals", arrivalRate(perSecond(15)).hold(Duration.ofMillis(500)))
            .scenario("a", LocalRunTest::pause)
            .load("fixed", iterations(1 + random.nextInt(40)).users(1 + random.nextInt(4)))
            .scenario("b", LocalRunTest::pause)
            .build();
      }
      int loads = 1 + random.nextInt(2);
      for (int load = 0; load < loads; load++) {
        plan.load("load " + load, profile(random)).scenario("a", LocalRunTest::iterate);
        if (random.nextBoolean()) {
          plan.scenario("b", 2, it -> it.step("step", () -> it.check("check", true)));
        }
        if (random.nextInt(3) == 0) {
          plan.feed(Feeder.of("rows", List.of(1, 2, 3)).untilUsedUp());
        }
      }
      // Without this, the verdict would depend on which iterations are unlucky.
      return plan.threshold(Metric.counter("never counted").above(0)).build();
    }
  }

  private static LoadProfile profile(SplittableRandom random) {
    Duration time = Duration.ofMillis(200 + random.nextInt(500));
    LoadProfile profile =
        switch (random.nextInt(5)) {
          case 0 -> arrivalRate(perSecond(1)).rampTo(perSecond(18), time);
          case 1 -> arrivalRate(perSecond(15)).hold(time).poisson();
          case 2 ->
              arrivalRate(perSecond(15))
                  .hold(time)
                  .maxInFlight(1, random.nextBoolean() ? WhenFull.DROP : WhenFull.QUEUE);
          case 3 -> users(1).rampTo(3, time).pacing(Duration.ofMillis(random.nextInt(30)));
          default -> iterations(1 + random.nextInt(40)).users(1 + random.nextInt(4));
        };
    return random.nextInt(4) == 0 ? profile.grace(Duration.ZERO) : profile;
  }

  private static void pause(Iteration it) throws InterruptedException {
    it.pause(Duration.ofMillis(it.random().nextInt(60)));
  }

  private static void iterate(Iteration it) throws InterruptedException {
    pause(it);
    it.require("luck", it.random().nextInt(4) != 0);
  }
}
