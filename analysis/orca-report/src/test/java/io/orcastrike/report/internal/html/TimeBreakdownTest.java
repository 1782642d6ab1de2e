package io.orcastrike.report.internal.html;

import static io.orcastrike.report.internal.table.Nodes.iterations;
import static io.orcastrike.report.internal.table.Nodes.node;
import static io.orcastrike.report.internal.table.Nodes.openGroup;
import static io.orcastrike.report.internal.table.Nodes.request;
import static io.orcastrike.report.internal.table.Nodes.run;
import static io.orcastrike.report.internal.table.Nodes.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.result.Stats;
import io.orcastrike.result.Stats.Kind;
import io.orcastrike.result.internal.StatsData;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimeBreakdownTest {
  @Test
  void splitsTimeIntoStepsAndRest() {
    assertThat(bar(iterations(100), request("fast", 15), request("slow", 40)))
        .contains("\"slow: 40%; fast: 15%; outside of steps: 45%\"");
  }

  @Test
  void countsWaitForLimitOnce() {
    assertThat(bar(iterations(100), node(Kind.PHASE, Stats.WAITING, 40), request("it", 100)))
        .contains("\"it: 100%\"");
  }

  @Test
  void countsStepPhaseOnce() {
    assertThat(bar(iterations(60), request("it", 60, node(Kind.PHASE, "it > first byte", 50))))
        .contains("\"it: 100%\"");
  }

  @Test
  void countsAGroupInsteadOfTheStepsInsideIt() {
    Stats group =
        node(Kind.GROUP, "log in", 40, request("show form", 20), request("credentials", 20));

    assertThat(bar(iterations(100), group, request("pay", 60))).contains("\"pay: 60%; log in: 40%");
  }

  @Test
  void showsSharesOfTheStepsIfTheyExceedTheIterations() {
    assertThat(bar(iterations(100), request("list", 50), request("pay", 150)))
        .contains("pay: 75%; list: 25%");
  }

  @Test
  void splitsTheTimeOfAnEndlessLoop() {
    assertThat(bar(request("start", 10), openGroup("play", request("segment", 90))))
        .contains("play: 90%; start: 10%");
  }

  @Test
  void ordersScenariosByTotalTime() {
    assertThat(
            TimeBreakdown.of(
                run(scenario("a", iterations(10)), scenario("b", iterations(20))), StatsData.NONE))
        .extracting(each -> each.scenario().name())
        .containsExactly("b", "a");
  }

  @Test
  void givesAStepTheSameColourInEveryScenario() {
    List<TimeBreakdown> bars =
        TimeBreakdown.of(
            run(
                scenario("buy", request("pay", 90), request("search", 10)),
                scenario("look", request("search", 10))),
            StatsData.NONE);

    assertThat(bars.getLast().largest().ink())
        .isEqualTo(bars.getFirst().parts().getLast().ink())
        .isNotEqualTo(bars.getFirst().largest().ink());
  }

  @Test
  void includesTheTimeOfFailures() {
    Stats failed =
        StatsData.builder(Kind.REQUEST, "pay")
            .failed(10)
            .failureTimesMicros(request("pay", 40).timesMicros())
            .build();

    assertThat(bar(failed, request("list", 10))).contains("\"pay: 80%; list: 20%\"");
  }

  @Test
  void doesNotTakeStepsOfTheWarmUpForTimeOutsideOfSteps() {
    Stats measured = run(scenario("s", iterations(100), request("second", 40)));
    Stats warmUp = run(scenario("s", request("first", 60)));

    assertThat(TimeBreakdown.of(measured, warmUp).getFirst().parts())
        .extracting(TimeBreakdown.Part::name)
        .containsExactly("second");
  }

  @Test
  void makesNoClaimIfAStepRanMostlyInTheWarmUp() {
    Stats measured = run(scenario("s", request("profile", 40)));
    HtmlWriter html = new HtmlWriter();

    TimeBreakdownSection.write(
        html, TimeBreakdown.of(measured, run(scenario("s", request("log in", 60)))));

    assertThat(html.toString())
        .contains("log in", "began in the warm-up", "<svg", "profile: 100%")
        .doesNotContain("<bdi>profile", "of the time in");
    assertThat(TimeBreakdown.of(measured, measured).getFirst().leftOut()).isEmpty();
  }

  @Test
  void isEmptyWithoutMeasurements() {
    assertThat(TimeBreakdown.of(run(scenario("s")), StatsData.NONE)).isEmpty();
  }

  private static String bar(Stats... parts) {
    return TimeBreakdownSection.svg(
            TimeBreakdown.of(run(scenario("s", parts)), StatsData.NONE).getFirst())
        .toString();
  }
}
