package io.orcastrike.core.internal.engine;

import static io.orcastrike.api.LoadProfile.iterations;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.tuple;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.ClientRequest;
import io.orcastrike.core.internal.load.Bench;
import io.orcastrike.core.internal.load.Counts;
import io.orcastrike.core.internal.load.Plans;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.PauseSums;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.SeriesStats;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.SlowIteration;
import io.orcastrike.result.internal.CustomValuesData;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class IterationRunTest {

  @Test
  void failsOnAnyThrowable() {
    for (Throwable thrown :
        List.of(
            new IOException("x"), new IllegalStateException("x"), new StackOverflowError("x"))) {
      MetricsSnapshot snapshot = run(_ -> sneak(thrown));

      assertThat(Counts.of(snapshot, 0).checkBalance().failed()).isEqualTo(1);
      assertThat(snapshot.errors())
          .singleElement()
          .satisfies(
              error ->
                  assertThat(error.samples())
                      .containsExactly(thrown.getClass().getSimpleName() + ": x"));
    }
  }

  @Test
  void countsFailureWhenExceptionAccessorsThrow() {
    MetricsSnapshot snapshot =
        run(
            _ -> {
              throw new RuntimeException() {
                private static final long serialVersionUID = 1L;

                @Override
                public String getMessage() {
                  throw new StackOverflowError();
                }
              };
            });

    assertThat(Counts.of(snapshot, 0).checkBalance().failed()).isEqualTo(1);
    assertThat(snapshot.errors()).hasSize(1);
  }

  @Test
  void failsOnRequireButNotOnCheck() {
    MetricsSnapshot snapshot =
        run(
            it -> {
              it.check("loose", false);
              it.require("kept", true);
              it.require("strict", false);
            });

    assertThat(Counts.of(snapshot, 0).failed()).isEqualTo(1);
    assertThat(Counts.of(run(it -> it.check("loose", false)), 0).succeeded()).isEqualTo(1);
    assertThat(snapshot.checks()).hasSize(3);
    assertThat(snapshot.errors())
        .flatExtracting(MetricsSnapshot.Failures::samples)
        .containsExactly("required: strict");
  }

  @Test
  void countsAnErrorOnceAtTheInnermostStep() {
    MetricsSnapshot snapshot =
        run(
            it ->
                it.step(
                    "outer",
                    () ->
                        it.step(
                            "inner",
                            () -> {
                              throw new IOException("no");
                            })));

    assertThat(snapshot.errors())
        .singleElement()
        .satisfies(
            error -> {
              assertThat(error.key().step()).isEqualTo("inner");
              assertThat(error.count()).isEqualTo(1);
            });
    assertThat(snapshot.series())
        .extracting(series -> series.key().step() + " " + series.key().outcome())
        .containsExactlyInAnyOrder("outer FAILED", "inner FAILED", " FAILED");
  }

  @Test
  void countsWrappedErrorOnce() {
    MetricsSnapshot snapshot =
        run(
            it -> {
              try {
                it.step(
                    "pay",
                    () -> {
                      throw new IOException("no");
                    });
              } catch (IOException e) {
                throw new IllegalStateException("cannot pay", new RuntimeException(e));
              }
            });

    assertThat(snapshot.errors())
        .singleElement()
        .satisfies(error -> assertThat(error.key().step()).isEqualTo("pay"));
  }

  @Test
  void excludesPausesFromTimes() {
    Bench bench =
        Bench.started(
            Plans.of(
                iterations(1),
                it -> {
                  it.pause(Duration.ofMillis(300));
                }));
    bench.at(0).until(bench::hasLongPause);
    // The pause ends 50 ms late: that too is pause.
    bench.at(350);
    MetricsSnapshot snapshot = bench.ended();
    SeriesStats series =
        snapshot.series().stream().filter(each -> each.key().isIteration()).findAny().orElseThrow();

    assertThat(series.times().max().orElseThrow()).isZero();
    assertThat(series.pausedMicros()).isEqualTo(350_000);
    assertThat(snapshot.drone().pauses().values())
        .containsExactly(
            new PauseSums(1, (50 * Bench.MILLI - WindowsTimer.TICK_NANOS) / Bench.MILLI, 0));
  }

  @Test
  void datesBackOnlyTheRequest() {
    CompletableFuture<String> response = new CompletableFuture<>();
    Scenario body =
        it -> {
          ClientRequest request = ClientIteration.of(it).request("call");
          request.run(
              () -> {
                response.get();
                request.arrived(Duration.ofMillis(299));
                return true;
              });
        };
    Bench bench = Bench.started(Plans.of(iterations(1), body));
    bench.at(0).until(() -> response.getNumberOfDependents() > 0).at(300);
    response.complete("here");

    assertThat(bench.ended().series())
        .extracting(
            series -> series.key().step() + " " + series.times().max().orElseThrow() / 1_000)
        .containsExactlyInAnyOrder(" 300", "call 1");
  }

  @Test
  void recordsExternallyTimedStep() {
    MetricsSnapshot snapshot =
        run(it -> it.recordPhase("call", "first byte", Duration.ofMillis(70)));

    assertThat(snapshot.series())
        .filteredOn(series -> series.key().step().equals("call > first byte"))
        .singleElement()
        .satisfies(
            series -> {
              assertThat(series.key().outcome()).isEqualTo(IterationOutcome.SUCCEEDED);
              assertThat(series.key().kind()).isEqualTo(SeriesKey.Kind.PHASE);
              assertThat(series.times().count()).isEqualTo(1);
              assertThat(series.times().max().orElseThrow()).isBetween(70_000L, 70_100L);
            });
  }

  @Test
  void returnsSameRowOnRepeatedCalls() {
    List<Object> given = new CopyOnWriteArrayList<>();
    for (boolean same : new boolean[] {false, true}) {
      given.clear();
      Feeder<String> own = Feeder.of("rows", List.of("a", "b", "c"));
      Feeder<String> feeder = same ? own.sameOnEveryDrone() : own;
      Plan plan =
          Plan.named("plan")
              .load("load", iterations(3))
              .scenario(
                  "s",
                  it -> {
                    given.add(it.row(feeder));
                    given.add(it.row(feeder));
                  })
              .feed(feeder)
              .build();
      Bench.started(plan).at(0).ended();

      assertThat(given).containsExactly("a", "a", "b", "b", "c", "c");
    }
  }

  @Test
  void rejectsUndeclaredFeeder() {
    MetricsSnapshot snapshot = run(it -> it.row(Feeder.of("rows", List.of("a"))));

    assertThat(snapshot.errors())
        .singleElement()
        .satisfies(
            error ->
                assertThat(error.samples().get(0))
                    .contains("scenario \"scenario\" must declare feeder \"rows\" with feed(...)"));
  }

  @Test
  void generatesReproducibleRandomNumbers() {
    List<Long> first = new CopyOnWriteArrayList<>();
    List<Long> second = new CopyOnWriteArrayList<>();
    run(20, it -> first.add(it.random().nextLong() + it.random().nextLong()));
    run(20, it -> second.add(it.random().nextLong() + it.random().nextLong()));

    assertThat(first).hasSize(20).doesNotHaveDuplicates().isEqualTo(second);
  }

  @Test
  void recordsCountersAndDistributions() {
    MetricsSnapshot snapshot =
        run(
            3,
            it -> {
              it.count("bytes", 10);
              it.record("size", 2.5);
              it.record("cached", it.number() > 0);
            });

    assertThat(snapshot.counters()).containsExactly(new MetricsSnapshot.Counter("bytes", 30));
    assertThat(snapshot.distributions())
        .extracting(
            MetricsSnapshot.CustomDistribution::name,
            MetricsSnapshot.CustomDistribution::isShare,
            each -> new CustomValuesData(each.isShare(), each.distribution()).sum())
        .containsExactlyInAnyOrder(tuple("size", false, 7.5), tuple("cached", true, 2.0));
  }

  @Test
  void rejectsBlankNames() {
    List<Throwable> refused = new CopyOnWriteArrayList<>();
    MetricsSnapshot snapshot =
        run(
            it -> {
              List<Iteration.Action> mistakes =
                  List.of(
                      () -> it.step("", () -> {}),
                      () -> it.step(" ", () -> {}),
                      () -> it.recordRequest(" ", Duration.ZERO),
                      () -> it.recordRequest("step", Duration.ofNanos(-1)),
                      () -> it.check("", true),
                      () -> it.count("", 1),
                      () -> it.record("", 1),
                      () -> it.record("", true),
                      () -> it.record("size", -1),
                      () -> it.record("size", Double.NaN),
                      () -> it.record("size", 5e12));
              for (Iteration.Action mistake : mistakes) {
                assertThatIllegalArgumentException()
                    .isThrownBy(mistake::run)
                    .satisfies(refused::add);
              }
            });

    assertThat(refused).hasSize(11);
    assertThat(refused.get(0)).hasMessage("step name must not be blank, was \"\"");
    assertThat(Counts.of(snapshot, 0).checkBalance().succeeded()).isEqualTo(1);
    assertThat(snapshot.series())
        .extracting(series -> series.key().step() + series.key().outcome())
        .containsExactly("SUCCEEDED", "SUCCEEDED");
  }

  @Test
  void recordsDetailsOfSlowestIterations() {
    MetricsSnapshot snapshot =
        run(
            it -> {
              it.step("pay", () -> {});
              it.recordPhase("pay", "first byte", Duration.ofMillis(70));
            });

    assertThat(snapshot.slowest())
        .singleElement()
        .satisfies(
            slow -> {
              assertThat(slow.scenario()).isEqualTo(snapshot.series().get(0).key().scenario());
              assertThat(slow.outcome()).isEqualTo(IterationOutcome.SUCCEEDED);
              assertThat(slow.trace()).isEmpty();
              assertThat(slow.steps())
                  .extracting(SlowIteration.Step::name)
                  .containsExactlyInAnyOrder("pay", "pay > first byte");
            });
  }

  private static MetricsSnapshot run(Scenario body) {
    return run(1, body);
  }

  private static MetricsSnapshot run(int times, Scenario body) {
    return Bench.started(Plans.of(iterations(times), body)).at(0).ended();
  }

  @SuppressWarnings("unchecked")
  private static <E extends Throwable> void sneak(Throwable thrown) throws E {
    throw (E) thrown;
  }
}
