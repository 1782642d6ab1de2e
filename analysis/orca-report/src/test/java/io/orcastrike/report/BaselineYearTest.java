package io.orcastrike.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.report.SimulatedTeam.Check;
import io.orcastrike.report.SimulatedTeam.Count;
import io.orcastrike.report.SimulatedTeam.Job;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.compare.SimulatedRun;
import io.orcastrike.result.RunReport;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how a baseline sets its levels, with simulated teams. {@code -Dbaseline.seed} picks other
 * teams and prints the figures.
 */
@Tag("slow")
class BaselineYearTest {
  private static final long SEED = Long.getLong("baseline.seed", 0);

  @Test
  void servesOneTeamForHalfAYear() {
    judge(1, 125);
  }

  @Test
  @Tag("machine")
  void servesManyTeamsForAYear() {
    judge(20, 250);
  }

  @Test
  @Tag("machine")
  void judgesAlikeWithAndWithoutFiles(@TempDir Path folder) {
    assertThat(new SimulatedTeam(SEED, Check.in(folder)).work(100).counts())
        .isEqualTo(new SimulatedTeam(SEED, Check.inMemory()).work(100).counts());
  }

  @ParameterizedTest
  @CsvSource({"1, 3, WORSE", "1, 1.5, NOISE", "3, 1.5, WORSE"})
  void noticesSmallerSlowdownsOnceItHasMoreRuns(int runs, double slower, Outcome expected) {
    Check baseline = Check.inMemory();
    for (int day = 0; day < runs; day++) {
      baseline.of(run(day, day % 2 == 0 ? 1 : 1.05), Job.MAIN);
    }

    Comparison comparison = baseline.of(run(runs, slower), Job.MAIN).orElseThrow();

    assertThat(comparison.outcome()).isEqualTo(expected);
    assertThat(comparison.possibleChanges().isEmpty())
        .as("no warning")
        .isEqualTo(expected == Outcome.WORSE);
  }

  /** Returns a run whose times are all exactly so many times those of the first. */
  private static RunReport run(int day, double slower) {
    return new SimulatedRun(SEED).day(day).steps(1).slower(slower).report();
  }

  private static void judge(int count, int builds) {
    List<SimulatedTeam> teams =
        LongStream.range(SEED, SEED + count)
            .mapToObj(seed -> new SimulatedTeam(seed, Check.inMemory()).work(builds))
            .toList();
    List<Integer> redInARow = teams.stream().map(SimulatedTeam::mostRedInARow).toList();
    StringBuilder figures = new StringBuilder();
    for (Count what : Count.values()) {
      figures.append(what).append(": ").append(sum(teams, what)).append('\n');
    }
    figures.append("most false alarms in a row: ").append(redInARow);
    if (System.getProperty("baseline.seed") != null) {
      System.out.println(figures);
    }

    assertThat(sum(teams, Count.FALSE_ALARMS))
        .as("%s", figures)
        .isLessThanOrEqualTo(share(0.02, teams, Count.UNCHANGED));
    // The aim is none. A team misses it if it starts, or accepts a regression, with a run that is a
    // low outlier, because these teams never accept an unchanged build.
    assertThat(redInARow)
        .filteredOn(red -> red > 3)
        .as("%s", figures)
        .hasSizeLessThanOrEqualTo(count / 20);
    assertThat(sum(teams, Count.CAUGHT))
        .as("%s", figures)
        .isGreaterThanOrEqualTo(share(0.95, teams, Count.REGRESSIONS));
    assertThat(sum(teams, Count.STILL_RED))
        .as("%s", figures)
        .isGreaterThanOrEqualTo(share(0.95, teams, Count.BUILDS_AFTER_CATCH));
  }

  private static int share(double share, List<SimulatedTeam> teams, Count what) {
    return (int) Math.round(share * sum(teams, what));
  }

  private static int sum(List<SimulatedTeam> teams, Count what) {
    return teams.stream().mapToInt(team -> team.count(what)).sum();
  }
}
