package io.orcastrike.report.internal.answer;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.fixtures.Disrupted;
import io.orcastrike.result.DisruptionResult;
import io.orcastrike.result.Finding;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.testkit.SampleReports;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Each disruption starts at 00:02, unless a test says otherwise. */
class DatabaseRecoveryTest {
  private static final List<TargetSeries> BACK_AT_40 = database("db", 3, 40, 1);

  @Test
  void splitsTheTime() {
    assertThat(lines(BACK_AT_40, back(63, 63)))
        .containsExactly("the database was back at 00:40, and the service 23 s later");
    assertThat(lines(BACK_AT_40, back(40, 40)))
        .containsExactly("the database was back at 00:40, and so was the service");
  }

  @Test
  void saysNothingIfTheServiceWasBackFirstOrNever() {
    assertThat(lines(BACK_AT_40, back(39, 39))).isEmpty();
    assertThat(lines(BACK_AT_40, back(2, 2))).isEmpty();
    assertThat(lines(BACK_AT_40, back(30, 50))).isEmpty();
    assertThat(lines(BACK_AT_40, Disrupted.by("restart").build())).isEmpty();
  }

  @Test
  void saysNothingUnlessTheDatabaseWasReadAgain() {
    assertThat(lines(List.of(BACK_AT_40.getFirst()), back(63, 63))).isEmpty();
  }

  @Test
  void saysNothingOfAnOutageOutsideTheRecovery() {
    assertThat(lines(database("db", 70, 80, 1), back(63, 63))).isEmpty();
    assertThat(lines(database("db", 0, 2, 1), back(63, 63))).isEmpty();
  }

  @Test
  void givesABoundIfEitherTimeIsARange() {
    assertThat(lines(BACK_AT_40, back(50, 63)))
        .containsExactly("the database was back at 00:40, and the service at least 10 s later");
    assertThat(lines(BACK_AT_40, back(40, 63)))
        .containsExactly("the database was back at 00:40, and the service by 01:03");
    assertThat(lines(database("db", 4, 40, 4), back(63, 63)))
        .containsExactly("the database was back by 00:40, and the service at least 23 s later");
  }

  @Test
  void namesTheLastOfTwoDatabases() {
    List<TargetSeries> both = new ArrayList<>(database("other", 3, 50, 1));
    both.addAll(BACK_AT_40);

    assertThat(lines(both, back(63, 63)))
        .containsExactly("the database other was back at 00:50, and the service 13 s later");
  }

  @Test
  void namesTheDisruptionIfThereAreSeveral() {
    DisruptionResult later = Disrupted.by("deploy").start(ofSeconds(70)).build();

    assertThat(lines(BACK_AT_40, back(63, 63), later))
        .singleElement()
        .asString()
        .startsWith("after \"restart\", the database was back at 00:40");
  }

  /** Returns a disruption from which the service recovered between two seconds of the run. */
  private static DisruptionResult back(int earliest, int latest) {
    return Disrupted.by("restart")
        .minRecoveryTime(Optional.of(ofSeconds(earliest - 2)))
        .recoveryTime(Optional.of(ofSeconds(latest - 2)))
        .build();
  }

  /** Returns the series of an outage, and of the readings after it. */
  private static List<TargetSeries> database(String source, int from, int to, int width) {
    var metric = new TargetMetric(source, "any", TargetMetric.Kind.NUMBER, "");
    return List.of(
        series(metric.withCause(Finding.Kind.DATABASE_OUTAGE), from, to, width),
        series(metric, to, 100, width));
  }

  private static TargetSeries series(TargetMetric metric, int from, int to, int width) {
    return new TargetSeries(
        metric,
        IntStream.iterate(from, second -> second < to, second -> second + width)
            .mapToObj(second -> new TargetSeries.Point(second, second + width, 1, 1))
            .toList());
  }

  private static List<String> lines(List<TargetSeries> series, DisruptionResult... disruptions) {
    RunReport report =
        RunReportData.toBuilder(SampleReports.passed())
            .targetSeries(series)
            .disruptions(List.of(disruptions))
            .build();
    return DatabaseRecovery.lines(report);
  }
}
