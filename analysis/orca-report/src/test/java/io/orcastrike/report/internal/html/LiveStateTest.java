package io.orcastrike.report.internal.html;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.orcastrike.report.internal.chart.ChartPoint;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Interval;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.ProgressData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.testkit.SampleReports;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LiveStateTest {
  private static final Duration SOON = Duration.ofSeconds(20);
  private static final RunReport REPORT =
      RunReportData.toBuilder(MadeUpRun.of(20)).verdict(Verdict.PASSED).faults(List.of()).build();

  private final LiveState state = new LiveState(1);

  @Test
  void sendsWaitingStateBeforeStart() throws Exception {
    assertThat(next(-1).path("kind").asText()).isEqualTo("waiting");
  }

  @Test
  void sendsLatestCompleteStateToSlowClient() throws Exception {
    state.started(REPORT.info());
    for (int second = 1; second <= 5; second++) {
      state.progressed(SampleReports.progress(REPORT, second));
    }
    JsonNode newest = next(0);
    assertThat(newest.path("kind").asText()).isEqualTo("running");
    assertThat(newest.path("data").path("time").path("from")).hasSize(5);
    assertThat(newest.path("main").asText()).contains("00:05 of 00:20");
    assertThat(state.next(6, Duration.ZERO)).isEmpty();
  }

  @Test
  void stopsTheClockAtThePlannedTimeWhileFinishing() throws Exception {
    state.started(REPORT.info());
    state.progressed(SampleReports.progress(REPORT, 26));
    assertThat(next(0).path("main").asText()).contains("FINISHING", "00:20 of 00:20");
  }

  @Test
  void announcesVerificationSoThatThePageHidesItsButtons() throws Exception {
    state.started(REPORT.info());
    state.progressed(
        ProgressData.toBuilder(SampleReports.progress(REPORT, 26))
            .state(Progress.State.VERIFYING)
            .build());
    assertThat(next(0).path("kind").asText()).isEqualTo("verifying");
    assertThat(next(0).path("main").asText()).contains("VERIFYING", "The load has ended.");
  }

  @Test
  void keepsHistoryBeyondProgressWindow() throws Exception {
    state.started(REPORT.info());
    state.progressed(SampleReports.progress(REPORT, 2));
    state.progressed(SampleReports.progress(REPORT, 2)); // the same intervals once more
    state.progressed(SampleReports.progress(REPORT, 7));
    assertThat(next(0).path("data").path("time").path("to").toString())
        .isEqualTo("[1,2,3,4,5,6,7]");
  }

  @Test
  void sendsReportLast() throws Exception {
    state.started(REPORT.info());
    state.ended(REPORT.outcome(Deliveries.NONE), Optional.empty(), List.of());
    LiveMessage last = state.next(1, SOON).orElseThrow();
    assertThat(last.isLast()).isTrue();
    assertThat(new ObjectMapper().readTree(last.json()).path("main").asText())
        .contains("PASSED")
        .contains("Run it again");
    state.close();
    assertThat(state.next(-1, SOON).orElseThrow().isLast()).isTrue();
  }

  @Test
  void releasesClientsWhenClosedWithoutResult() throws Exception {
    state.started(REPORT.info());
    state.close();
    assertThat(state.next(1, SOON)).isEmpty();
    assertThat(state.isClosed()).isTrue();
  }

  @Test
  void mergesAdjacentIntervalsOverLimit() {
    LiveHistory history = new LiveHistory(10);
    List<Interval> intervals = MadeUpRun.of(25).timeline();
    history.add(intervals);
    history.add(intervals.subList(20, 25));
    List<ChartPoint> moments = history.moments();
    assertThat(moments).extracting(ChartPoint::fromSecond).containsExactly(0, 8, 16, 23, 24);
    assertThat(moments).extracting(ChartPoint::toSecond).containsExactly(8, 16, 23, 24, 25);
    assertThat(moments.stream().mapToLong(moment -> moment.interval().startedIterations()).sum())
        .isEqualTo(intervals.stream().mapToLong(Interval::startedIterations).sum());
    Interval second = intervals.subList(8, 16).stream().reduce(Interval::join).orElseThrow();
    assertThat(moments.get(1).percentiles().p99())
        .isEqualTo(second.requestTimesMicros().percentile(99).orElseThrow());
  }

  @Test
  void keepsBeginningOfLongRunAsDetailedAsItsMiddle() {
    LiveHistory history = new LiveHistory(40);
    MadeUpRun.of(500).timeline().forEach(second -> history.add(List.of(second)));

    assertThat(history.moments())
        .hasSizeLessThanOrEqualTo(40)
        .allMatch(moment -> moment.interval().seconds() <= 32);
  }

  @Test
  void limitsRenderingOverhead() throws Exception {
    LiveState slow = new LiveState(1e-9);
    slow.started(REPORT.info());
    assertThat(slow.next(-1, SOON)).isPresent();
    FutureTask<Boolean> isLast = new FutureTask<>(() -> slow.next(1, SOON).orElseThrow().isLast());
    Thread.ofVirtual().start(isLast);
    slow.progressed(SampleReports.progress(REPORT, 1)); // not published: too costly so soon
    slow.progressed(SampleReports.progress(REPORT, 2));
    slow.ended(REPORT.outcome(Deliveries.NONE), Optional.empty(), List.of());
    assertThat(isLast.get(20, TimeUnit.SECONDS)).isTrue();
  }

  private JsonNode next(long seen) throws Exception {
    return new ObjectMapper().readTree(state.next(seen, SOON).orElseThrow().json());
  }
}
