package io.orcastrike.core.internal.engine;

import static io.orcastrike.api.LoadProfile.iterations;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.core.internal.load.Bench;
import io.orcastrike.core.internal.load.Plans;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.recorder.MeasuredPeriod;
import io.orcastrike.core.internal.recorder.MetricsRecorder;
import io.orcastrike.core.internal.recorder.ScenarioRecorder;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.SlowIteration;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class TracingTest {
  /** By the number of an iteration, the headers of its calls. */
  private final Map<Long, List<String>> sent = new ConcurrentHashMap<>();

  private volatile Bench bench;

  /** Of five iterations, the first is the fastest, and the last outlasts any gap between traces. */
  private void visit(Iteration it) throws IOException {
    call(it);
    long millis = it.number() % 5 == 0 ? 20 : it.number() % 5 == 4 ? 750 : 60;
    bench.clock.set(bench.clock.nanos() + millis * Bench.MILLI);
    call(it);
    if (Set.of(1L, 2L, 3L, 10L).contains(it.number())) {
      throw new IOException("no");
    }
  }

  private MetricsSnapshot run() {
    bench = Bench.started(Plans.of(iterations(20).users(1), this::visit));
    return bench.at(0).ended();
  }

  private void call(Iteration it) {
    ClientIteration.of(it)
        .traceparent()
        .ifPresent(value -> sent.computeIfAbsent(it.number(), _ -> new ArrayList<>()).add(value));
  }

  @Test
  void tracesAllCallsOfTheFirstIterationAfterEachGap() {
    run();

    assertThat(sent).containsOnlyKeys(0L, 5L, 10L, 15L);
    assertThat(sent.keySet().stream().map(this::id)).doesNotHaveDuplicates();
    sent.forEach(
        (number, headers) ->
            assertThat(headers)
                .hasSize(2)
                .doesNotHaveDuplicates()
                .allMatch(value -> value.matches("00-[0-9a-f]{32}-[0-9a-f]{16}-01"))
                .allMatch(value -> value.startsWith("00-" + id(number))));
  }

  @Test
  void reportsTracedIterationsAlthoughOthersWereSlowerAndFailedEarlier() {
    MetricsSnapshot snapshot = run();

    assertThat(snapshot.slowest())
        .filteredOn(slow -> !slow.trace().isEmpty())
        .extracting(SlowIteration::number, SlowIteration::trace)
        .containsExactly(
            tuple(0L, id(0)), tuple(5L, id(5)), tuple(10L, id(10)), tuple(15L, id(15)));
    assertThat(snapshot.errors().getLast().examples())
        .extracting(ErrorGroup.Example::number, ErrorGroup.Example::trace)
        .containsExactly(tuple(10L, id(10)), tuple(1L, ""), tuple(2L, ""));
  }

  @Test
  void tracesEachScenarioAndSavesNothingUp() {
    MetricsRecorder recorder = new MetricsRecorder(0, Set.of(), text -> text);
    MeasuredPeriod period = new MeasuredPeriod(0, Long.MAX_VALUE, false);
    ScenarioRecorder common = recorder.scenario("load", "common", period);
    ScenarioRecorder rare = recorder.scenario("load", "rare", period);
    long hour = Duration.ofHours(1).toNanos();

    assertThat(common.claimTrace(hour)).isTrue();
    assertThat(common.claimTrace(hour + 249 * Bench.MILLI)).isFalse();
    assertThat(rare.claimTrace(hour + 249 * Bench.MILLI)).isTrue();
    assertThat(common.claimTrace(hour + 750 * Bench.MILLI)).isTrue();
  }

  @Test
  void doesNotLockOntoARegularLoad() {
    ScenarioRecorder scenario =
        new MetricsRecorder(0, Set.of(), text -> text)
            .scenario("load", "visit", new MeasuredPeriod(0, Long.MAX_VALUE, false));

    List<Long> traced =
        LongStream.range(0, 10_000)
            .filter(number -> scenario.claimTrace(number * 100 * Bench.MILLI))
            .boxed()
            .toList();

    assertThat(traced).hasSizeBetween(1_600, 2_000);
    assertThat(traced).map(number -> number % 5).contains(0L, 1L, 2L, 3L, 4L);
  }

  private String id(long number) {
    return sent.getOrDefault(number, List.of()).getFirst().substring(3, 35);
  }
}
