package io.orcastrike.core.internal.verdict.model;

import static io.orcastrike.core.ReportFaults.notices;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.RandomCases;
import io.orcastrike.result.Fault.Hang;
import io.orcastrike.result.ThresholdResult;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class JudgeTest {
  /** The benchmark {@code VerdictErrors} tries many more, of which a few are judged wrongly. */
  static LongStream seeds() {
    return LongStream.range(4, Math.min(160, RandomCases.times(20)));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("slow")
  void givesTheRightVerdictOnMoreSeeds(long seed) {
    givesTheRightVerdict(seed);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1, 2, 3})
  void givesTheRightVerdict(long seed) {
    Judge.Finding finding = Judge.of(seed);

    assertThat(finding.problem()).as("%s", finding.description()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {88, 1077})
  @Tag("slow")
  void warnsOfAPollThatTimesOutAlthoughItsRequestsSucceed(long seed) {
    assertThat(notices(ModelRun.of(seed).report()))
        .anyMatch(each -> each.text().matches(".* group. failed [\\d,]+ of [\\d,]+ times.*"));
  }

  @Test
  @Tag("slow")
  void failsAHangAlthoughThePlanAllowsTheFailedTime() {
    assertThat(ModelRun.of(1188).report().thresholds())
        .filteredOn(result -> result.state() == ThresholdResult.State.FAILED)
        .flatMap(ThresholdResult::faults)
        .hasAtLeastOneElementOfType(Hang.class);
  }

  @Test
  @Tag("slow")
  void noticesAStallWhoseRequestsEndOneByOne() {
    Judge.Finding finding = Judge.of(845);

    assertThat(finding.problem()).as("%s", finding.description()).isEmpty();
    assertThat(finding.isWarned()).as("%s", finding.description()).isTrue();
  }

  @Test
  @Tag("slow")
  void detectsTheReportOfAnotherTarget() {
    Stream<ModelRun> broken =
        LongStream.range(0, 20).mapToObj(ModelRun::of).filter(ModelRun::isBroken);

    assertThat(broken.anyMatch(run -> Judge.of(run, run.baseline()).problem().isPresent()))
        .isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "it may be -3 478 ms",
        "errors 106%",
        "throughput was 11.2/s, minimum 11.2/s, all through the run",
        "  ✗  throughput of   11.2/s  at least 11.2/s  00:05, at 10/s",
        "  ✗  p95 of all requests   1 s    1 s",
        "p95 NaN ms"
      })
  void detectsImpossibleOutput(String text) {
    assertThat(Judge.checkText(text)).isPresent();
  }
}
