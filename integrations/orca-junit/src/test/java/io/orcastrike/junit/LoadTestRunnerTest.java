package io.orcastrike.junit;

import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.testkit.OrcaAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Plan;
import io.orcastrike.core.Orca;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.fixtures.BrokenSink;
import io.orcastrike.report.Baseline;
import io.orcastrike.report.ResultFiles;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.IntervalSink;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.spi.TestNotFoundException;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class LoadTestRunnerTest {
  private final LoadTest test =
      _ -> Plan.named("small").load("load", iterations(5)).scenario("scenario", _ -> {}).build();

  @Test
  void runsTestToCompletion() throws Exception {
    RunReport byDefault = LoadTestRunner.run(() -> test);
    RunReport lenient = LoadTestRunner.run(Orca.test(() -> test).maxLag(Duration.ofHours(1)));

    // By default, the verdict also depends on the machine.
    assertThat(byDefault).isComplete().isBalanced().succeededIterations().isEqualTo(5);
    assertThat(lenient).passed().isBalanced().succeededIterations().isEqualTo(5);
  }

  @Test
  void warnsWhenOptionalSinkFails() throws Exception {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream out = System.out;

    System.setOut(new PrintStream(printed, true, UTF_8));
    try {
      LoadTestRunner.run(Orca.test(() -> test).sink(new BrokenSink()));
    } finally {
      System.setOut(out);
    }

    assertThat(printed.toString(UTF_8)).contains("warning: ", "the chat is down");
  }

  @Test
  void failsWhenRequiredSinkFails() throws Exception {
    Orca.Builder run = Orca.test(() -> test).sink(IntervalSink.required(new BrokenSink()));

    assertThatThrownBy(() -> LoadTestRunner.run(run))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("NOT COMPLETED", "chat is missing data");
  }

  @Test
  void failsWhenBaselineRejectsTheRun(@TempDir Path folder, @TempDir Path kept) throws Exception {
    Plan plan =
        Plan.named("shop")
            .load("once", iterations(1))
            .scenario("buy", it -> it.step("pay", () -> {}))
            .build();
    LoadTest once = _ -> plan;
    Files.writeString(kept.resolve("shop--1.json"), "{");
    Orca.Builder run =
        Orca.test(() -> once)
            .clock(new FreezeProofClock())
            .results(ResultFiles.in(folder).against(Baseline.in(kept)));

    assertThatThrownBy(() -> LoadTestRunner.run(run))
        .isInstanceOf(AssertionError.class)
        .hasMessageStartingWith("NOT COMPARABLE");
  }

  /** In real time. Needs an otherwise idle machine. */
  @Test
  @Tag("long")
  void passesWithTheDefaults() throws Exception {
    assertThat(LoadTestRunner.run(() -> test))
        .passed()
        .isBalanced()
        .succeededIterations()
        .isEqualTo(5);
  }

  @Test
  void stopsRunWhenInterruptedByTimeout() throws Exception {
    CountDownLatch running = new CountDownLatch(1);
    AtomicBoolean interrupted = new AtomicBoolean();
    AtomicBoolean over = new AtomicBoolean();
    Plan plan =
        Plan.named("endless")
            .load("load", iterations(1).maxDuration(Duration.ofMinutes(1)))
            .scenario(
                "wait",
                _ -> {
                  running.countDown();
                  try {
                    new CountDownLatch(1).await();
                  } finally {
                    interrupted.set(true);
                  }
                })
            .build();
    Thread thread =
        Thread.ofPlatform()
            .start(
                () ->
                    assertThatThrownBy(() -> LoadTestRunner.run(() -> _ -> plan))
                        .isInstanceOf(InterruptedException.class)
                        .satisfies(_ -> over.set(interrupted.get())));
    running.await();

    thread.interrupt();
    thread.join();

    assertThat(over).as("the iteration had ended when run(...) did").isTrue();
  }

  @Test
  void failsWhenTestIsNotFound() {
    TestLoader loader =
        test -> {
          throw new TestNotFoundException("no test " + test);
        };

    assertThatThrownBy(() -> LoadTestRunner.run(Orca.test(loader, "shop.jar")))
        .isInstanceOf(AssertionError.class)
        .hasMessage("no test shop.jar");
  }
}
