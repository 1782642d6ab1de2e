package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.Metric.checkRate;
import static io.orcastrike.api.Metric.counter;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Rate.perSecond;
import static io.orcastrike.core.ReportFaults.notices;
import static io.orcastrike.core.ReportFaults.warnings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.tuple;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Feeder;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Row;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.Secret;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.UsageException;
import io.orcastrike.api.client.BuiltCall;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.ReportedFault;
import io.orcastrike.result.internal.wording.ReportedFault.Part;
import java.io.IOException;
import java.io.StringReader;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The mistakes of a new user, none of which may pass silently. */
@Timeout(60)
@Tag("slow")
class MistakesTest {
  private static final Duration LONG = Duration.ofHours(1);

  private static String unrecorded(String steps) {
    return "not recorded, because never sent or ended after the iteration: "
        + steps
        + "; end each call with a method that sends it, such as post or await, wait for threads"
        + " that the scenario starts, and use only unmeasured calls to close user state";
  }

  private static Orca.Builder few(Scenario body) {
    return new Script().load(iterations(12).users(3), body).run();
  }

  private static Orca.Builder endless(Scenario body) {
    return new Script().load(arrivalRate(perSecond(10)).hold(LONG), body).run();
  }

  private static Optional<Throwable> failureOf(Scenario body) throws Exception {
    return DebugRun.of(few(body)).results().getFirst().failure();
  }

  @Test
  void failsIterationThatSendsNoneOfItsCalls() throws Exception {
    Scenario body = it -> it.step("around", () -> ClientIteration.of(it).built("order"));
    RunReport report = few(body).start().await();

    assertThat(report.verdict()).isEqualTo(Verdict.FAILED);
    assertThat(report.iterationTotals().failed()).isEqualTo(12);
    assertThat(report.errors().getFirst().samples().getFirst()).contains("step \"order\"");
    assertThat(failureOf(body).orElseThrow().getStackTrace()).isEmpty();
  }

  @Test
  void endsRunIfStepLacksMethodEvenIfErrorIsCaught() throws Exception {
    Scenario body =
        it -> {
          Script.step(it);
          Error missing = new NoSuchMethodError("'void Kit.refund()'");
          try {
            if (it.number() == 3) {
              it.step("refund", () -> CompletableFuture.failedFuture(missing).get());
            }
          } catch (ExecutionException _) {
            Script.step(it);
          }
        };
    RunReport report = endless(body).start().await();

    assertThat(report.verdict()).isEqualTo(Verdict.USAGE);
    assertThat(report.reasons().getFirst())
        .contains("NoSuchMethodError: 'void Kit.refund()'; probably a conflict of versions");
  }

  @Test
  void warnsOnceOfOtherUnsentCallsOfAllDrones() throws Exception {
    Orca.Builder run =
        few(
            it -> {
              ClientIteration.of(it).built("");
              BuiltCall sent = ClientIteration.of(it).built("sent");
              ClientIteration.of(it).built("order");
              sent.sent();
              sent.sent();
              Script.step(it);
            });
    RunReport report = run.drones(2).start().await();

    String text = unrecorded("a call without a step name, step \"order\"");
    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(notices(report))
        .isEqualTo(warnings(report))
        .map(ReportedFault::text)
        .containsExactly(text);
    assertThat(DebugRun.of(run).warnings()).containsExactly(text);
  }

  @Test
  void warnsOfStepThatOutlastsItsIteration() throws Exception {
    CountDownLatch nextIteration = new CountDownLatch(1);
    CountDownLatch inStep = new CountDownLatch(1);
    AtomicReference<Thread> forgotten = new AtomicReference<>();
    Scenario body =
        it -> {
          Script.step(it);
          if (forgotten.get() == null) {
            Callable<Boolean> late =
                () -> {
                  inStep.countDown();
                  return nextIteration.await(1, TimeUnit.MINUTES);
                };
            forgotten.set(Thread.startVirtualThread(new FutureTask<>(() -> it.step("pay", late))));
            inStep.await();
          } else {
            nextIteration.countDown();
            forgotten.get().join();
          }
        };
    RunReport report = new Script().load(iterations(2).users(1), body).run().start().await();

    assertThat(notices(report))
        .map(ReportedFault::text)
        .containsExactly(unrecorded("step \"pay\""));
  }

  @Test
  void warnsOfRequestThatIsRecordedAfterItsIteration() throws Exception {
    AtomicReference<Iteration> first = new AtomicReference<>();
    Scenario body =
        it -> {
          Script.step(it);
          if (!first.compareAndSet(null, it)) {
            Thread.startVirtualThread(() -> first.get().recordRequest("pay", Duration.ZERO)).join();
          }
        };
    RunReport report = new Script().load(iterations(2).users(1), body).run().start().await();

    assertThat(notices(report))
        .map(ReportedFault::text)
        .containsExactly(unrecorded("step \"pay\""));
  }

  @Test
  void ignoresCallThatAnExceptionLeftUnsent() throws Exception {
    DebugRun run =
        DebugRun.of(
            few(
                it -> {
                  ClientIteration.of(it).built("order");
                  throw new IOException("no token");
                }));

    assertThat(run.results().getFirst().failure()).containsInstanceOf(IOException.class);
    assertThat(run.warnings()).isEmpty();
  }

  @Test
  void acceptsManyCallsThatAreBuiltFirstAndSentLater() throws Exception {
    Scenario body =
        it -> {
          IntStream.range(0, 2_000)
              .mapToObj(i -> ClientIteration.of(it).built("call " + i))
              .toList()
              .forEach(BuiltCall::sent);
          Script.step(it);
        };

    assertThat(failureOf(body)).isEmpty();
    assertThat(DebugRun.of(few(body)).warnings()).isEmpty();
  }

  @Test
  void warnsOfNoStepAndFailsAMostlyFailedCheck() throws Exception {
    Orca.Builder run = few(it -> it.check("has items", it.number() < 5));
    RunReport report = run.start().await();

    String noStep =
        "scenario \"scenario\" recorded no step; send a request, or wrap the work in step(...)";
    assertThat(report.verdict()).isEqualTo(Verdict.FAILED);
    assertThat(report.reasons())
        .singleElement()
        .asString()
        .endsWith(": check \"has items\" failed 7 of 12 times");
    assertThat(warnings(report))
        .extracting(ReportedFault::part, ReportedFault::toString)
        .containsExactly(tuple(Part.WARNING, noStep));
    assertThat(DebugRun.of(run).warnings()).containsExactly(noStep);
  }

  @Test
  void namesWhatWasRecordedForThresholdOnAnotherName() throws Exception {
    Plan plan =
        Plan.named("shop")
            .load("visitors", iterations(4))
            .scenario(
                "browse",
                it -> {
                  it.recordRequest("catalog", Duration.ZERO);
                  it.recordPhase("catalog", "connect", Duration.ZERO);
                  it.check("ok", true);
                  it.count("errors", 1);
                })
            .scenario("buy", it -> it.recordRequest("pay", Duration.ZERO))
            .threshold(p95().scenario("browse").step("pay").below(LONG))
            .threshold(p95().step("catalogue").below(LONG))
            .threshold(checkRate("catalog").above(0.9))
            .threshold(counter("error").below(1))
            .threshold(Threshold.parse("p95(buy) < 800"))
            .threshold(p95().step("catalog > connect").below(LONG))
            .build();
    Orca.Builder run = new Script().plan(_ -> plan).run();
    List<String> texts =
        List.of(
            "step \"pay\" was not recorded (steps: \"catalog\", \"catalog > connect\")",
            "step \"catalogue\" was not recorded (steps: \"catalog\", \"pay\", \"catalog >"
                + " connect\")",
            "check \"catalog\" was not recorded (checks: \"ok\")",
            "counter \"error\" was not recorded (counters: \"errors\")",
            "distribution \"buy\" was not recorded (distributions: none); for a scenario's time,"
                + " write \"scenario\" before its name, and give the limit in ms or s");

    assertThat(run.start().await().thresholds())
        .map(ThresholdResult::explanation)
        .containsSequence(texts);
    assertThat(DebugRun.of(run).warnings())
        .zipSatisfy(texts, (warning, text) -> assertThat(warning).endsWith(text));
  }

  @Test
  void endsRunOfSeveralDronesWhenFeederIsUndeclaredEvenIfThatIsCaught() throws Exception {
    Feeder<Integer> rows = Feeder.of("rows", List.of(1));
    RunReport report =
        endless(it -> assertThat(catchThrowable(() -> it.row(rows))).isNotNull())
            .drones(2)
            .start()
            .await();

    assertThat(report.verdict()).isEqualTo(Verdict.USAGE);
    assertThat(report.validity()).isEqualTo(Validity.PARTIAL);
    assertThat(report.iterationTotals().balanced()).isTrue();
    assertThat(report.reasons())
        .singleElement()
        .asString()
        .endsWith("scenario \"scenario\" must declare feeder \"rows\" with feed(...)");
  }

  @Test
  void blamesNoThresholdForMistakeAndMasksItsMessage() throws Exception {
    AtomicReference<Secret> password = new AtomicReference<>();
    Scenario body =
        _ -> {
          throw new UsageException("no account has " + password.get().reveal());
        };
    Script script =
        new Script()
            .load(iterations(12).users(3), body)
            .prepare(drone -> password.set(drone.parameters().secret("password")));
    RunReport report = script.run().secrets(_ -> Optional.of("open-sesame")).start().await();

    assertThat(report.verdict()).isEqualTo(Verdict.USAGE);
    assertThat(report.faults(Fault.Decisive.class))
        .singleElement()
        .isInstanceOf(Fault.Mistake.class);
    assertThat(report.reasons().getFirst())
        .contains("no account has ")
        .doesNotContain("open-sesame");
  }

  @Test
  void failsOnlyTheIterationWhoseRowLacksField() throws Exception {
    Row whole = new Row(Map.of("name", "ann"));
    Row odd = new Row(Map.of());
    RunReport report =
        few(it -> it.step("log in", () -> (it.number() == 0 ? odd : whole).text("name")))
            .start()
            .await();

    assertThat(report.verdict()).isNotEqualTo(Verdict.USAGE);
    assertThat(report.iterationTotals().failed()).isEqualTo(1);
    assertThat(report.iterationTotals().succeeded()).isEqualTo(11);
  }

  @Test
  void endsRunWhenNoRowHasField() throws Exception {
    Row row = new Row(Map.of("name", "ann"));
    RunReport report = endless(it -> it.step("log in", () -> row.text("nmae"))).start().await();

    assertThat(report.verdict()).isEqualTo(Verdict.USAGE);
    assertThat(report.reasons())
        .singleElement()
        .asString()
        .endsWith(": unknown field \"nmae\"; available fields: [name]")
        .doesNotContain("Exception");
  }

  @Test
  void toleratesRowWithoutFieldOnceALoopHasCompletedALap() throws Exception {
    Iterator<Row> rows = List.of(new Row(Map.of("name", "ann")), new Row(Map.of())).iterator();
    Scenario loop =
        it -> {
          while (it.isActive()) {
            it.step("log in", () -> rows.next().text("name"));
          }
        };

    RunReport report = new Script().load(iterations(1), loop).run().start().await();

    assertThat(report.verdict()).isEqualTo(Verdict.FAILED);
    assertThat(report.measured().step("log in").succeeded()).isOne();
  }

  @Test
  void endsRunWhenStepDoesNotWaitForItsFuture() throws Exception {
    RunReport report = endless(it -> returning(it, new CompletableFuture<>())).start().await();

    assertThat(report.verdict()).isEqualTo(Verdict.USAGE);
    assertThat(report.measured().succeeded()).isZero();
    assertThat(report.reasons()).singleElement().asString().contains("step \"send\"", "get()");
  }

  @Test
  void acceptsOnlyFuturesThatHaveSucceeded() throws Exception {
    FutureTask<String> cancelled = new FutureTask<>(() -> "sent");
    cancelled.cancel(false);
    List<Object> wrong =
        List.of(
            new FutureTask<>(() -> "sent"),
            cancelled,
            CompletableFuture.failedFuture(new IOException("no broker")),
            new CompletableFuture<>().minimalCompletionStage());

    for (Object each : wrong) {
      assertThat(failureOf(it -> returning(it, each))).containsInstanceOf(UsageException.class);
    }
    assertThat(failureOf(it -> returning(it, CompletableFuture.completedFuture(1)))).isEmpty();
    assertThat(failureOf(it -> returning(it, CompletableFuture.completedStage(1)))).isEmpty();
  }

  private static void returning(Iteration it, Object result) throws Exception {
    it.step("send", () -> result);
  }

  @Test
  void endsRunWhenIterationIsKeptInField() throws Exception {
    AtomicReference<Iteration> field = new AtomicReference<>();
    RunReport report =
        endless(
                it -> {
                  field.compareAndSet(null, it);
                  field.get().step("catalog", () -> {});
                })
            .start()
            .await();

    assertThat(report.verdict()).isEqualTo(Verdict.USAGE);
    assertThat(report.reasons()).singleElement().asString().contains("in a field");
  }

  @Test
  void warnsOfClientThatEachIterationOpens() throws Exception {
    AtomicReference<DroneContext> field = new AtomicReference<>();
    Scenario body = it -> it.step("open", () -> field.get().closeAtEnd(new StringReader("client")));
    Script script =
        new Script()
            .load(iterations(12).users(3), body)
            .prepare(
                drone -> {
                  drone.closeAtEnd(new StringReader("shared"));
                  field.set(drone);
                });

    assertThat(warnings(script.run().start().await()))
        .singleElement()
        .asString()
        .contains("12 resources were opened during the load");
    assertThat(DebugRun.of(script.run()).warnings()).isEmpty();
  }
}
