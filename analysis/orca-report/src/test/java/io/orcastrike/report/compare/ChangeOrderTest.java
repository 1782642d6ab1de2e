package io.orcastrike.report.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Selector;
import io.orcastrike.report.compare.Comparison.Change;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.internal.format.Subjects;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChangeOrderTest {
  @Test
  void tellsCloseSharesApart() {
    Change change =
        new ChangeData(
            Subjects.requests("browse"),
            Change.Kind.ERRORS,
            "errors",
            0.1,
            0.104,
            0.002,
            Outcome.WORSE);

    assertThat(Comparisons.changed(Comparisons.of(List.of(change))))
        .containsExactly("error rate of \"browse\" rose from 10% to 10.4%");
  }

  @Test
  void namesTheThreeRequestsThatGainedMostTime() {
    List<Change> changes =
        List.of(
            better(Subjects.iterations("buy"), Change.Kind.THROUGHPUT, "throughput", 5, 9),
            faster(Subjects.iterations("buy"), "p95", 22_000, 3_000),
            faster(Subjects.step("buy", "logo"), "p95", 50, 1),
            faster(Subjects.step("buy", "cart"), "p50", 900, 100),
            faster(Subjects.step("buy", "search"), "p95", 500, 100),
            faster(Subjects.step("buy", "pay"), "p50", 7_000, 1_000),
            faster(Subjects.step("buy", "pay"), "p95", 9_000, 2_000));

    assertThat(Comparisons.changed(Comparisons.of(changes)))
        .startsWith(
            "p95 of \"pay\" fell from 9 s to 2 s",
            "median of \"cart\" fell from 900 ms to 100 ms",
            "p95 of \"search\" fell from 500 ms to 100 ms");
    assertThat(ChangeOrder.largest(changes)).hasSize(6);
  }

  @Test
  void namesTheScenarioOnlyOfARequestThatSeveralHave() {
    List<Change> changes =
        List.of(
            faster(Subjects.step("buy", "log in"), "p95", 300, 100),
            faster(Subjects.step("buy", "pay"), "p95", 200, 100),
            faster(Subjects.step("look", "log in"), "p95", 150, 100));

    assertThat(Comparisons.changed(Comparisons.of(changes)))
        .containsExactly(
            "p95 of \"log in\" in \"buy\" fell from 300 ms to 100 ms",
            "p95 of \"pay\" fell from 200 ms to 100 ms",
            "p95 of \"log in\" in \"look\" fell from 150 ms to 100 ms");
  }

  @Test
  void putsSmallRegressionBeforeLargeGain() {
    Change gain = faster(Subjects.step("buy", "pay"), "p95", 9_000, 2_000);
    Change loss =
        new ChangeData(
            Subjects.requests("look"), Change.Kind.LATENCY, "p99", 10, 20, 0.1, Outcome.WORSE);

    assertThat(ChangeOrder.largest(List.of(gain, loss))).containsExactly(loss, gain);
  }

  private static Change faster(Selector key, String figure, double before, double after) {
    return better(key, Change.Kind.LATENCY, figure, before, after);
  }

  private static Change better(
      Selector key, Change.Kind kind, String figure, double before, double after) {
    return new ChangeData(key, kind, figure, before, after, 0.1, Outcome.BETTER);
  }
}
