package io.orcastrike.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Plan;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Run;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.internal.folder.PrivateFolder;
import io.orcastrike.core.internal.loader.TestFiles;
import io.orcastrike.core.internal.protocol.JournalFile;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.report.ResultFiles;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.ResultSink;
import io.orcastrike.spi.TestNotFoundException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.support.GenericApplicationContext;

@Timeout(60)
@Tag("slow")
class OrcaRunsTest {
  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(OrcaAutoConfiguration.class));
  private final List<Recorder> recorders = new CopyOnWriteArrayList<>();
  private final CountDownLatch loading = new CountDownLatch(1);

  @Test
  void sharesASingletonSinkAndLeavesItOpen(@TempDir Path folder) {
    Recorder sink = new Recorder();
    application
        .withBean(Recorder.class, () -> sink)
        .withPropertyValues("orca.folder=" + folder)
        .run(
            context -> {
              OrcaRuns runs = context.getBean(OrcaRuns.class);
              Orca.Builder reused = once();
              runs.start(reused).await();
              Run second = runs.start(reused);
              second.await();

              assertThat(sink.calls).containsExactly("ended", "ended");
              assertThat(runs.find(second.id())).containsSame(second);
              assertThat(folder.resolve(second.id()).resolve("result.json")).exists();
            });

    assertThat(sink.calls).containsExactly("ended", "ended", "close");
  }

  @Test
  void keepsDescribedTestsUntilShutdown(@TempDir Path folder) throws Exception {
    String counting =
        """
        import io.orcastrike.api.*;
        public class Counting implements LoadTest {
          static int calls;
          public Plan plan(Parameters parameters) {
            return Plan.named("call " + ++calls).load("all", LoadProfile.iterations(1))
                .scenario("work", it -> {}).build();
          }
        }
        """;
    Path source = Files.writeString(folder.resolve("Counting.java"), counting);
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", source.toString()))
        .isZero();
    Orca.Builder test =
        Orca.test(TestFiles.of(List.of(folder), Optional.empty())::find, "counting");
    application.run(
        _ -> {
          test.describe();
          assertThat(test.describe().plan().orElseThrow().name()).isEqualTo("call 2");
        });

    assertThat(test.describe().plan().orElseThrow().name()).isEqualTo("call 1");
    Orca.closeDescribedTests();
  }

  @Test
  void keepsAJournalUntilTheResultIsWritten(@TempDir Path folder) {
    application
        .withPropertyValues("orca.folder=" + folder)
        .run(
            context -> {
              Path files;
              try (Run run = context.getBean(OrcaRuns.class).start(endless())) {
                loading.await();
                files = folder.resolve(run.id());

                assertThat(PrivateFolder.in(files).resolve(JournalFile.NAME)).isNotEmptyFile();
              }

              assertThat(files.resolve("result.json")).exists();
              assertThat(PrivateFolder.in(files)).doesNotExist();
            });
  }

  @Test
  void prefersTheCallersFolder(@TempDir Path folder, @TempDir Path own) {
    application
        .withPropertyValues("orca.folder=" + folder)
        .run(
            context -> {
              context.getBean(OrcaRuns.class).start(endless().results(ResultFiles.in(own))).close();

              assertThat(own.resolve("result.json")).exists();
              assertThat(folder).isEmptyDirectory();
            });
  }

  @Test
  void keepsAsManyEndedRunsAsConfigured() {
    application
        .withPropertyValues("orca.kept-runs=1")
        .run(
            context -> {
              OrcaRuns runs = context.getBean(OrcaRuns.class);
              runs.start(once()).await();
              Run second = runs.start(once());
              second.await();

              assertThat(runs.all()).containsExactly(second);
            });
  }

  @Test
  void givesEachRunItsOwnPrototypeSinkAndClosesIt() {
    application
        .withBean(Recorder.class, Recorder::new, bean -> bean.setScope("prototype"))
        .run(
            context -> {
              OrcaRuns runs = context.getBean(OrcaRuns.class);
              runs.start(once()).await();
              assertThatThrownBy(() -> runs.start("com.acme:forbidden:1"))
                  .isInstanceOf(TestNotFoundException.class);
            });

    assertThat(recorders)
        .extracting(sink -> sink.calls)
        .containsExactly(List.of("ended", "close"), List.of("close"));
  }

  @Test
  void limitsActiveRuns() {
    application
        .withPropertyValues("orca.max-runs=1")
        .run(
            context -> {
              OrcaRuns runs = context.getBean(OrcaRuns.class);
              assertThatThrownBy(() -> runs.start("com.acme:forbidden:1"))
                  .isInstanceOf(TestNotFoundException.class);
              try (Run _ = runs.start(endless())) {
                assertThatThrownBy(() -> runs.start(once()))
                    .isInstanceOf(RejectedExecutionException.class)
                    .hasMessageContaining("orca.max-runs");
              }

              assertThat(runs.start(once()).await().iterationTotals().succeeded()).isEqualTo(1);
            });
  }

  @Test
  void keepsTheRunsThatEndedLast() throws Exception {
    RecentRuns recent = new RecentRuns(1);
    Run soak = endless().start();
    try (soak) {
      recent.add(soak);
      Run brief = once().start();
      recent.add(brief);
      brief.await();

      assertThat(recent.all()).containsExactly(soak, brief);
      assertThat(recent.active()).containsExactly(soak);
    }

    assertThat(recent.all()).containsExactly(soak);
    assertThat(recent.active()).isEmpty();
  }

  @Test
  void endsRunsBeforeAnyLifecycleBeanIsStopped() {
    AtomicBoolean endedFirst = new AtomicBoolean();
    application
        .withBean(WebServer.class)
        .run(
            context -> {
              OrcaRuns runs = context.getBean(OrcaRuns.class);
              Run run = runs.start(endless());
              context.getBean(WebServer.class).onStop =
                  () -> endedFirst.set(run.report().isPresent());
              loading.await();

              context.close();

              assertThat(endedFirst).isTrue();
              assertThat(run.await().verdict()).isEqualTo(Verdict.INTERRUPTED);
              assertThatThrownBy(() -> runs.start(once()))
                  .hasMessage("the application is shutting down");
            });
  }

  @Test
  void abortsARunThatDoesNotStopInTime() {
    LoadTest stuck =
        _ ->
            Plan.named("stuck")
                .load("callers", LoadProfile.iterations(1))
                .scenario(
                    "wait",
                    _ -> {
                      loading.countDown();
                      new CountDownLatch(1).await();
                    })
                .build();
    application
        .withPropertyValues("orca.shutdown-timeout=1s")
        .run(
            context -> {
              Run run =
                  context
                      .getBean(OrcaRuns.class)
                      .start(builder(stuck).clock(new FreezeProofClock()));
              loading.await();

              context.close();

              assertThat(run.report().orElseThrow().iterationTotals().interrupted()).isEqualTo(1);
            });
  }

  @Test
  void rejectsARunThatWasLoadingWhenShutdownBegan() {
    application
        .withBean(Recorder.class, Recorder::new)
        .run(
            context -> {
              OrcaRuns runs = context.getBean(OrcaRuns.class);
              LoadTest test =
                  _ -> {
                    runs.close();
                    return plan(1);
                  };

              assertThatThrownBy(() -> runs.start(builder(test)))
                  .isInstanceOf(RejectedExecutionException.class);
              assertThat(recorders.getFirst().calls).containsExactly("ended");
            });
  }

  @Test
  void keepsAnInterruptWhileClosingTheSinksOfARunThatDidNotStart() {
    ResultSink interrupted =
        new ResultSink() {
          @Override
          public String name() {
            return "interrupted";
          }

          @Override
          public void ended(RunReport report) {}

          @Override
          public void close() throws InterruptedException {
            throw new InterruptedException();
          }
        };
    application
        .withBean(ResultSink.class, () -> interrupted, bean -> bean.setScope("prototype"))
        .run(
            context -> {
              assertThatThrownBy(
                      () -> context.getBean(OrcaRuns.class).start("com.acme:forbidden:1"))
                  .isInstanceOf(TestNotFoundException.class);

              assertThat(Thread.interrupted()).isTrue();
            });
  }

  @Test
  void ignoresTheShutdownOfAChildContext() {
    application.run(
        context -> {
          try (var child = new GenericApplicationContext(context.getSourceApplicationContext())) {
            child.refresh();
          }

          assertThat(context.getBean(OrcaRuns.class).start(once()).await().hasAllData()).isTrue();
        });
  }

  private Orca.Builder once() {
    return builder(_ -> plan(1));
  }

  private Orca.Builder endless() {
    return builder(_ -> plan(1_000_000_000));
  }

  private static Orca.Builder builder(LoadTest test) {
    return Orca.test(() -> test).jvmWarmUp(JvmWarmUp.NONE);
  }

  private Plan plan(int iterations) {
    return Plan.named("count")
        .load("callers", LoadProfile.iterations(iterations))
        .scenario("call", iteration -> iteration.step("count", () -> loading.countDown()))
        .build();
  }

  private final class Recorder implements ResultSink {
    final List<String> calls = new CopyOnWriteArrayList<>();

    Recorder() {
      recorders.add(this);
    }

    @Override
    public String name() {
      return "recorder";
    }

    @Override
    public void ended(RunReport report) {
      calls.add("ended");
    }

    @Override
    public void close() {
      calls.add("close");
    }
  }

  /** Stops in the earliest phase, even before a real server begins its graceful shutdown. */
  static final class WebServer implements SmartLifecycle {
    Runnable onStop = () -> {};

    @Override
    public void start() {}

    @Override
    public void stop() {
      onStop.run();
    }

    @Override
    public boolean isRunning() {
      return true;
    }
  }
}
