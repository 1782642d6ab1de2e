package io.orcastrike.junit;

import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.testkit.OrcaAssertions.assertThat;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Rate;
import io.orcastrike.core.Orca;
import io.orcastrike.fixtures.BrokenSink;
import io.orcastrike.report.Baseline;
import io.orcastrike.report.ResultFiles;
import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.IntervalSink;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.ReflectionSupport;

/** Example tests that other tests run. The build never runs them directly. */
final class Examples {
  private Examples() {}

  /** A service that fails five requests after a restart. */
  static final class Restarted implements LoadTest {
    private static final Semaphore FAILURES = new Semaphore(0);

    @Override
    public Plan plan(Parameters parameters) {
      return Plan.named("shop")
          .load("shoppers", LoadProfile.arrivalRate(Rate.perSecond(10)).hold(ofSeconds(17)))
          .scenario("checkout", it -> Shop.checkout(it, FAILURES.tryAcquire()))
          .disrupt("restart", ofSeconds(1), () -> FAILURES.release(5))
          .threshold(Metric.recovery("restart").below(ofSeconds(6)))
          .build();
    }
  }

  static class Disrupted {
    @OrcaTest(Restarted.class)
    void recovers(RunReport report) {
      assertThat(report.disruptions().getFirst().failedRequests()).isEqualTo(5);
    }
  }

  /** A load test that passes, unless its parameters make it fail. */
  static final class Shop implements LoadTest {
    @Override
    public Plan plan(Parameters parameters) {
      boolean fails = parameters.flag("fails", false);
      return Plan.named("shop")
          .load("shoppers", iterations(parameters.integer("visits", 20)))
          .scenario("checkout", it -> checkout(it, fails))
          .threshold(
              p95()
                  .scenario("checkout")
                  .below(parameters.flag("strict", false) ? ofNanos(1_000) : ofMinutes(1)))
          .build();
    }

    private static void checkout(Iteration it, boolean fails) throws Exception {
      it.step(
          "pay",
          () -> {
            if (fails) {
              throw new IOException("card refused");
            }
            takeTenMicros();
            return "paid";
          });
    }

    /** So that a bound below is broken on the fastest machine. */
    private static void takeTenMicros() {
      long begin = System.nanoTime();
      while (System.nanoTime() - begin < 10_000) {
        Thread.onSpinWait();
      }
    }
  }

  /** Asks for a secret where it is prepared. */
  static final class Guarded implements LoadTest {
    @Override
    public Plan plan(Parameters parameters) {
      return Plan.named("guarded")
          .load("load", iterations(parameters.integer("visits", 1)))
          .scenario("visit", _ -> {})
          .build();
    }

    @Override
    public void prepare(DroneContext drone) {
      drone.parameters().secret("backend");
    }
  }

  /** Runs until it is interrupted. */
  static final class Endless implements LoadTest {
    @Override
    public Plan plan(Parameters parameters) {
      return Plan.named("endless")
          .load("load", iterations(1).maxDuration(ofMinutes(1)))
          .scenario("wait", _ -> new CountDownLatch(1).await())
          .build();
    }
  }

  static class Good {
    @OrcaTest(
        value = Shop.class,
        drones = 2,
        only = "checkout",
        parameters = {"visits=30"})
    void paysQuickly(RunReport report) {
      Assertions.assertThat(report.info().only()).containsExactly("checkout");
      assertThat(report).step("pay").p99().isLessThan(ofMillis(60_000));
      assertThat(report).succeededIterations().isEqualTo(30);
      Assertions.assertThat(report.drones()).hasSize(2);
    }

    @OrcaTest(value = Shop.class, scale = 2)
    void needsNoBody() {}
  }

  static class Watched {
    @OrcaTest(value = Shop.class, metrics = "http://127.0.0.1:1/metrics", jvm = "127.0.0.1:1")
    void passesWithWarning(RunReport report) {
      Assertions.assertThat(report.warnings())
          .anyMatch(warning -> warning.startsWith("http://127.0.0.1:1/metrics: no metrics"))
          .anyMatch(warning -> warning.contains("jmxremote.port=1"));
    }
  }

  static class Bad {
    @OrcaTest(Shop.class)
    void breaksItsOwnRule(RunReport report) {
      assertThat(report).step("pay").p99().isLessThan(ofNanos(1));
    }

    @OrcaTest(value = Shop.class, parameters = "fails=true")
    void fails() {}

    @OrcaTest(value = Shop.class, parameters = "strict=true")
    void breaksItsThreshold() {}
  }

  static class Small {
    @OrcaTest(
        value = Shop.class,
        smoke = true,
        parameters = {"visits=100", "strict=true"})
    void isNotAskedForFigures() {
      throw new AssertionError("the method is called");
    }

    @OrcaTest(value = Shop.class, smoke = true, parameters = "fails=true")
    void isAskedForFailures() {}
  }

  static class Outside {
    @OrcaTest(Guarded.class)
    void hasSevenVisits(RunReport report) {
      assertThat(report).succeededIterations().isEqualTo(7);
    }

    @Test
    @ExtendWith(OrcaExtension.class)
    void hasASecretOfItsOwn(OrcaRunner orca) throws Exception {
      Orca.Builder run = Orca.test(Guarded::new).secrets(_ -> Optional.of("own"));
      assertThat(orca.run(run)).passed();
    }
  }

  @ExtendWith(OrcaExtension.class)
  static class Reusing {
    @Test
    void runsTwice(OrcaRunner orca) throws Exception {
      Orca.Builder run = Orca.test(Slow::new);
      orca.run(run);
      orca.run(run);
    }
  }

  static class Wrong {
    @OrcaTest(value = Shop.class, parameters = "rate")
    void hasAParameterWithoutValue() {}

    @OrcaTest(Shop.class)
    void takesAnUnknownArgument(String unknown) {}
  }

  /** Calls test methods itself, as Quarkus does, so that later interceptors never see them. */
  static final class TakingOver implements InvocationInterceptor {
    @Override
    public void interceptTestMethod(
        Invocation<Void> invocation,
        ReflectiveInvocationContext<Method> called,
        ExtensionContext context) {
      ReflectionSupport.invokeMethod(
          called.getExecutable(),
          called.getTarget().orElseThrow(),
          called.getArguments().toArray());
      invocation.skip();
    }
  }

  @ExtendWith(TakingOver.class)
  static class TakenOver {
    @OrcaTest(Shop.class)
    void hasNoBody() {}

    @OrcaTest(Shop.class)
    void readsItsReport(RunReport report) {
      assertThat(report).passed();
    }
  }

  @ExtendWith({TakingOver.class, OrcaExtension.class})
  static class TakenOverWithRunner {
    @Test
    void passes(OrcaRunner orca) throws Exception {
      assertThat(orca.run(Orca.test(Shop::new))).succeededIterations().isEqualTo(20);
    }

    @Test
    void fails(OrcaRunner orca) throws Exception {
      orca.run(Orca.test(Shop::new).parameter("fails", "true"));
    }
  }

  static final class Suppressing implements TestExecutionExceptionHandler {
    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) {}
  }

  @ExtendWith(Suppressing.class)
  static class Suppressed {
    @OrcaTest(value = Shop.class, parameters = "rate")
    void neverStarts() {}

    @OrcaTest(value = Shop.class, parameters = "fails=true")
    void fails() {}
  }

  static class Assuming {
    @BeforeEach
    void needsItsService() {
      Assumptions.abort("no service");
    }

    @OrcaTest(Shop.class)
    void isSkipped() {}
  }

  static class Stuck {
    @Timeout(value = 500, unit = TimeUnit.MILLISECONDS)
    @OrcaTest(Endless.class)
    void ends() {}

    @Timeout(value = 1, unit = TimeUnit.NANOSECONDS)
    @OrcaTest(Endless.class)
    void endsBeforeItsLoad() {}
  }

  @ExtendWith(OrcaExtension.class)
  static class Expecting {
    @Test
    void failsAsExpected(OrcaRunner orca) throws Exception {
      orca.run(Orca.test(Shop::new).parameter("fails", "true"), Verdict.FAILED);
    }

    @Test
    void passesUnexpectedly(OrcaRunner orca) throws Exception {
      orca.run(Orca.test(Shop::new), Verdict.FAILED);
    }

    @Test
    void startsUnexpectedly(OrcaRunner orca) throws Exception {
      orca.run(Orca.test(Shop::new), Verdict.NOT_PREPARED);
    }
  }

  @ExtendWith(OrcaExtension.class)
  static class Undelivered {
    @Test
    void expectsIt(OrcaRunner orca) throws Exception {
      orca.run(withBrokenSink(), Verdict.NOT_COMPLETED);
    }

    @Test
    void expectsAPass(OrcaRunner orca) throws Exception {
      orca.run(withBrokenSink());
    }

    private static Orca.Builder withBrokenSink() {
      return Orca.test(Shop::new).sink(IntervalSink.required(new BrokenSink()));
    }
  }

  @ExtendWith(OrcaExtension.class)
  static class OwnStore {
    @Test
    void hasAFolder(OrcaRunner orca, @TempDir Path folder) throws Exception {
      orca.run(Orca.test(Shop::new).results(ResultFiles.in(folder)));

      assertThat(folder.resolve("summary.md"))
          .content()
          .containsIgnoringWhitespaces("This run was stored");
    }

    @Test
    void hasABaseline(OrcaRunner orca, @TempDir Path folder) throws Exception {
      orca.run(Orca.test(Shop::new).results(ResultFiles.in(folder).against(Baseline.in(folder))));
    }
  }

  /** A load test with a configurable duration and an optional arrival rate. */
  static final class Slow implements LoadTest {
    @Override
    public Plan plan(Parameters parameters) {
      long millis = parameters.integer("millis", 0);
      boolean works = parameters.flag("works", true);
      String step = parameters.flag("renamed", false) ? "rest" : "wait";
      return Plan.named("slow")
          .load(
              "load",
              parameters.flag("open", false)
                  ? LoadProfile.arrivalRate(Rate.perSecond(100)).hold(ofMillis(200))
                  : iterations(200).users(200))
          .scenario(
              "wait",
              it -> {
                it.step(step, () -> Thread.sleep(millis));
                it.require("works", works);
              })
          .threshold(Metric.errorRate().below(0.5))
          .build();
    }
  }

  @ExtendWith(OrcaExtension.class)
  static class Compared {
    @Test
    void losesStep(OrcaRunner orca) throws Exception {
      orca.run(Orca.test(Slow::new).parameter("renamed", "false"));
      orca.run(Orca.test(Slow::new).parameter("renamed", "true"));
    }
  }

  @ExtendWith(OrcaExtension.class)
  static class Searching {
    @Test
    void neverPasses(OrcaRunner orca) throws Exception {
      orca.findCapacity(
          () -> Orca.test(Slow::new).parameter("open", "true").parameter("works", "false"),
          search -> search.settle(ofMillis(0)).hold(ofMillis(1_000)).maxTrials(1));
    }

    @Test
    void passes(OrcaRunner orca) throws Exception {
      Capacity capacity =
          orca.findCapacity(
              () -> Orca.test(Slow::new).parameter("open", "true"),
              search -> search.settle(ofMillis(0)).hold(ofMillis(1_000)).to(100).repeats(1));
      Assertions.assertThat(capacity.low()).hasValue(100);
    }
  }

  @ExtendWith(OrcaExtension.class)
  static class Own {
    @Test
    void runsTwice(OrcaRunner orca) throws Exception {
      orca.run(Orca.test(Shop::new));
      orca.run(Orca.test(Shop::new).parameter("fails", "true"));
    }

    @RepeatedTest(2)
    void runsAgain(OrcaRunner orca) throws Exception {
      assertThat(orca.run(Orca.test(Shop::new)))
          .succeededIterations()
          .isEqualTo(orca.isSmoke() ? 2 : 20);
    }
  }

  /** Has another parameter in each run. */
  @ExtendWith(OrcaExtension.class)
  static class Moving {
    private static final AtomicInteger RUNS = new AtomicInteger();

    @Test
    void runs(OrcaRunner orca) throws Exception {
      orca.run(Orca.test(Slow::new).parameter("millis", RUNS.incrementAndGet()));
    }
  }
}
