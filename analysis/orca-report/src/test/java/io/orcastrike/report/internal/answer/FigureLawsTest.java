package io.orcastrike.report.internal.answer;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.internal.verdict.model.ModelRun;
import io.orcastrike.report.internal.table.CheckCount;
import io.orcastrike.report.internal.table.Table;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Invariants of the figures in the answers of simulated runs, whatever their verdict. */
@Tag("slow")
class FigureLawsTest {
  static LongStream seeds() {
    return LongStream.range(0, 60);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void showsAllFailuresAndTheTimesOfEachRequest(long seed) {
    RunReport report = ModelRun.of(seed).report();
    StyledAnswer answer = RunAnswer.of(report);

    assertFailuresAddUp(report, rows(answer, "failures"));
    for (List<String> row : rows(answer, "requests")) {
      Stats request = report.measured().step(row.getFirst());
      if (request.succeeded() > 0) {
        assertThat(row.subList(3, row.size())).hasSize(3).allMatch(time -> time.endsWith(" ms"));
      }
    }
  }

  private static void assertFailuresAddUp(RunReport report, List<List<String>> rows) {
    long requests = 0;
    long checks = 0;
    long warmUp = 0;
    for (List<String> row : rows) {
      long count = Long.parseLong(row.getLast().split(" ", -1)[0].replace(",", ""));
      if (row.getFirst().matches("check \".*|other failed checks")) {
        checks += count;
      } else if (row.getFirst().contains("warm-up")) {
        warmUp += count;
      } else {
        requests += count;
      }
    }
    assertThat(requests).isEqualTo(report.measured().failed());
    assertThat(warmUp).isEqualTo(report.warmUp().failed());
    assertThat(checks)
        .isEqualTo(CheckCount.of(report).stream().mapToLong(CheckCount::failed).sum());
  }

  private static List<List<String>> rows(StyledAnswer answer, String title) {
    return cells(
        answer.figures().stream()
            .filter(each -> each.title().equals(title))
            .findFirst()
            .orElseThrow()
            .table());
  }

  private static <R> List<List<String>> cells(Table<R> table) {
    return table.rows().stream()
        .map(row -> table.columns().stream().map(each -> each.cell(row).text()).toList())
        .toList();
  }
}
