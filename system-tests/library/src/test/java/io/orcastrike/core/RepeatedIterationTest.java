package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SlowIteration;
import io.orcastrike.result.internal.RunReportData;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A repeated iteration gets the inputs that the test's own code saw in a real run. */
@Timeout(60)
@Tag("slow")
class RepeatedIterationTest {

  private static final String OPEN = "open: all day";
  private static final String CLOSED = "closed:7";
  private static final String FIXED = "fixed";
  private static final List<Integer> ROWS = IntStream.range(0, 997).boxed().toList();

  /** By the iteration's name. */
  private final Map<String, Inputs> seen = new ConcurrentHashMap<>();

  private record Inputs(
      ErrorGroup.Example iteration, String scenario, List<Integer> rows, long random) {

    boolean fails() {
      return random % 3 == 0;
    }
  }

  private Plan plan(Parameters parameters) {
    Plan.Builder plan = Plan.named("shop");
    int weight = parameters.integer("weight", 1);
    add(plan, OPEN, arrivalRate(perSecond(40)).hold(ofMillis(400)).warmUp(ofMillis(100)), weight);
    add(plan, CLOSED, users(4).pacing(ofMillis(250)).hold(ofMillis(1_000)), weight);
    add(plan, FIXED, iterations(24).users(7), weight);
    return plan.build();
  }

  private void add(Plan.Builder plan, String workload, LoadProfile profile, int weight) {
    Feeder<Integer> circular = Feeder.of(workload + " circular", ROWS.subList(0, 5));
    Feeder<Integer> once = Feeder.of(workload + " once", ROWS).once();
    Feeder<Integer> random = Feeder.of(workload + " random", ROWS).random();
    Feeder<Integer> perUser = Feeder.of(workload + " per user", ROWS).perUser();
    plan.load(workload, profile);
    List<Feeder<Integer>> all = List.of(circular, once, random, perUser);
    plan.scenario(workload + " buy", weight, body(workload, "buy", all));
    all.forEach(plan::feed);
    List<Feeder<Integer>> some = List.of(once, perUser);
    plan.scenario(workload + " look", 2, body(workload, "look", some));
    some.forEach(plan::feed);
  }

  /** A third of the iterations fail: within a step if they buy, and otherwise outside of one. */
  private Scenario body(String workload, String scenario, List<Feeder<Integer>> feeders) {
    return it -> {
      Inputs inputs =
          new Inputs(
              new ErrorGroup.Example(workload, it.number(), it.user(), ""),
              workload + " " + scenario,
              feeders.stream().map(it::row).toList(),
              it.random().nextLong());
      seen.put(workload + ":" + it.number(), inputs);
      it.pause(ofMillis(1 + it.number() % 4)); // lets the users overtake each other
      it.step("pay", () -> failIf(inputs.fails() && scenario.equals("buy")));
      failIf(inputs.fails());
    };
  }

  /** The last row depends on the user. */
  private static List<Integer> withoutLast(List<Integer> rows) {
    return rows.subList(0, rows.size() - 1);
  }

  private static boolean failIf(boolean condition) throws IOException {
    if (condition) {
      throw new IOException("declined");
    }
    return true;
  }

  private static RunReport run(Orca.Builder builder) throws Exception {
    return builder.jvmWarmUp(JvmWarmUp.NONE).start().await();
  }

  @Test
  void repeatsScenarioRowsUserAndRandomNumbers() throws Exception {
    assertRepeatsEveryIteration(3, 1.5, false);
  }

  @Tag("machine")
  @ParameterizedTest
  @CsvSource({"1, 1, false", "3, 0.5, true"})
  void repeatsIterationsOfOtherTeamsAndLoads(int drones, double scale, boolean steady)
      throws Exception {
    assertRepeatsEveryIteration(drones, scale, steady);
  }

  private void assertRepeatsEveryIteration(int drones, double scale, boolean steady)
      throws Exception {
    Script script = new Script().plan(this::plan);
    Orca.Builder builder = script.run().seed(drones + 40).drones(drones).scale(scale);
    if (steady) {
      builder.steady(60, ofMillis(100), ofMillis(900));
    }
    RunReport report = run(builder.parameter("weight", 3));
    Map<String, Inputs> inRun = Map.copyOf(seen);

    Set<String> listed = new HashSet<>(report.slowest().stream().map(SlowIteration::id).toList());
    assertThat(report.errors()).extracting(group -> group.key().step()).contains("pay", "");
    for (ErrorGroup group : report.errors()) {
      assertThat(group.examples())
          .isEqualTo(
              inRun.values().stream()
                  .filter(each -> each.fails() && each.scenario.equals(group.key().scenario()))
                  .map(Inputs::iteration)
                  .sorted(Comparator.comparingLong(ErrorGroup.Example::number))
                  .limit(3)
                  .toList());
      group.examples().forEach(example -> listed.add(example.id()));
    }
    assertThat(inRun.values())
        .extracting(each -> each.iteration.workload())
        .contains(OPEN, CLOSED, FIXED);
    for (Map.Entry<String, Inputs> entry : inRun.entrySet()) {
      String id = entry.getKey();
      Inputs expected = entry.getValue();
      seen.clear();

      DebugRun repeated = DebugRun.repeat(script.run(), report, id);

      assertThat(seen).containsOnlyKeys(id);
      assertThat(repeated.results().getFirst().scenario()).isEqualTo(expected.scenario);
      assertThat(repeated.results().getFirst().failure().isPresent()).isEqualTo(expected.fails());
      if (!id.startsWith(OPEN) && !listed.contains(id)) {
        assertThat(repeated.warnings()).anyMatch(text -> text.contains("which user"));
        assertThat(seen.get(id)).extracting(Inputs::random).isEqualTo(expected.random);
        assertThat(withoutLast(seen.get(id).rows)).isEqualTo(withoutLast(expected.rows));
      } else {
        assertThat(repeated.warnings()).singleElement().asString().contains("class path");
        assertThat(seen).containsEntry(id, expected);
      }
    }
  }

  @Test
  void namesIterationThatWasCutOff() throws Exception {
    Semaphore hanging = new Semaphore(0);
    Script script =
        new Script()
            .load(
                iterations(4).grace(ofMillis(50)),
                it -> {
                  if (it.number() == 2) {
                    it.step(
                        "hang",
                        () -> {
                          hanging.release();
                          new CountDownLatch(1).await();
                        });
                  }
                });
    try (Run run = script.run().start()) {
      hanging.acquire();
      run.stop("enough");

      assertThat(run.await().errors())
          .flatExtracting(ErrorGroup::examples)
          .containsExactly(new ErrorGroup.Example("load", 2, 0, ""));
    }
  }

  @Test
  void rejectsIterationsThatRunDidNotHaveBeforeSetUp() throws Exception {
    RunReport report = run(new Script().run().drones(2));
    Script script = new Script();
    Map.of(
            "load",
            "iteration must be WORKLOAD:NUMBER",
            "load:-1",
            "iteration must be WORKLOAD:NUMBER",
            "load:" + "9".repeat(19),
            "iteration must be WORKLOAD:NUMBER",
            "lode:1",
            "unknown workload \"lode\"; the plan has \"load\"",
            "load:12",
            "iteration 12 of workload \"load\" never ran (iterations started: 12,")
        .forEach((id, message) -> assertRejected(script, report, id, message));
    assertRejected(
        new Script().plan(this::plan),
        report,
        "load:1",
        "the result is of plan \"tiny\", but the test's plan is \"shop\"");
    RunReport neverBegan =
        RunReportData.toBuilder(report).workloadTotals(Map.of()).slowest(List.of()).build();
    assertRejected(script, neverBegan, "load:0", "never ran");
    assertThat(script.calls()).isEmpty();

    assertThat(DebugRun.repeat(script.run(), report, "load:11").results()).hasSize(1);
    assertThat(script.calls()).containsExactly("setUp", "prepare", "cleanup", "tearDown");
  }

  @Test
  void rejectsNumberBeyondAllTurnsOfUsers() throws Exception {
    Script script = new Script().load(users(2).pacing(ofMillis(100)).hold(ofMillis(200)), _ -> {});

    assertRejected(script, run(script.run()), "load:100", "never ran");
  }

  private static void assertRejected(Script script, RunReport report, String id, String message) {
    assertThatThrownBy(() -> DebugRun.repeat(script.run(), report, id))
        .isInstanceOf(DebugRun.NoSuchIterationException.class)
        .hasMessageContaining(message);
  }

  @Test
  void warnsOfOtherParametersAndRowsThatAreNotReproduced() throws Exception {
    Feeder<Integer> shared = Feeder.of("shared", ROWS).sameOnEveryDrone();
    Script script =
        new Script()
            .plan(
                parameters ->
                    Plan.named("tiny")
                        .load("load", iterations(2))
                        .scenario(parameters.text("a") + parameters.text("b"), it -> it.row(shared))
                        .feed(shared)
                        .build());
    RunReport report = run(script.run().parameter("a", "x").parameter("b", "y"));

    DebugRun repeated = DebugRun.repeat(script.run().parameter("b", "z"), report, "load:1");

    assertThat(repeated.results().getFirst().scenario()).isEqualTo("xz");
    assertThat(repeated.warnings())
        .hasSize(3)
        .contains("parameter \"b\" differs from the run's")
        .anyMatch(text -> text.contains("\"shared\" is not reproduced"));
  }
}
