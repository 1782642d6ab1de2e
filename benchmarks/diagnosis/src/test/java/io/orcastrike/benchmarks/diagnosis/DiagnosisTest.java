package io.orcastrike.benchmarks.diagnosis;

import static io.orcastrike.benchmarks.diagnosis.Draw.Trait.DECOY;
import static io.orcastrike.benchmarks.diagnosis.Draw.Trait.EXPORTS;
import static io.orcastrike.benchmarks.diagnosis.Draw.Trait.TIMEOUT;
import static io.orcastrike.benchmarks.diagnosis.Draw.Trait.USERS;
import static io.orcastrike.benchmarks.diagnosis.Draw.Trait.VIRTUAL;
import static io.orcastrike.benchmarks.diagnosis.Outcome.QUIET;
import static io.orcastrike.benchmarks.diagnosis.Outcome.TRUE;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.benchmarks.diagnosis.app.BoxOffice;
import io.orcastrike.benchmarks.diagnosis.faults.Fault;
import io.orcastrike.benchmarks.diagnosis.faults.Site;
import io.orcastrike.result.Finding;
import io.orcastrike.result.TargetMetric;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first finding names the fault that was planted. */
@Timeout(600)
class DiagnosisTest {
  @Test
  @Tag("machine")
  void namesFaultsInShortRuns() throws Exception {
    List<Draw> draws =
        List.of(
            new Draw(1, Fault.SLOW_QUERY, Site.PRICE, 0, 0.5, Set.of(DECOY)),
            new Draw(2, Fault.MONITOR, Site.ISSUE, 0, 0.5, Set.of(TIMEOUT)),
            new Draw(3, Fault.BACKGROUND_JOB, Site.PRICE, 0, 0.5, Set.of(EXPORTS)));
    assertThat(Judge.judge(draws, ofSeconds(10), 1)).containsExactly(TRUE, TRUE, TRUE);
  }

  /** Needs a quiet machine: on a busy one, even the healthy target is slow. */
  @Test
  @Tag("long")
  void findsNothingInHealthyTarget() throws Exception {
    Draw draw = new Draw(4, Fault.NONE, Site.PRICE, 0, 0.5, Set.of(VIRTUAL, EXPORTS, USERS));
    assertThat(Judge.judge(List.of(draw), ofSeconds(10), 1)).containsExactly(QUIET);
  }

  @Test
  @Tag("long")
  void namesDrawnFaults() throws Exception {
    List<Draw> draws =
        Stream.of(
                Fault.N_PLUS_ONE,
                Fault.ROW_LOCK,
                Fault.DEADLOCK,
                Fault.FULL_HEAP,
                Fault.FULL_THREAD_POOL,
                Fault.DOWNSTREAM,
                Fault.SECOND_CONNECTION,
                Fault.ASYNC,
                Fault.MISSING_INDEX)
            .map(fault -> Draw.of(fault.ordinal(), fault))
            .toList();
    assertThat(Judge.judge(draws, ofSeconds(20), 1)).containsOnly(TRUE);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          BACKOFF, SLEEP, Billing.reserve, 14, , BoxOffice.buy, TRUE
          BACKOFF, SLEEP, Billing.reserve, 19, , , MISLEADING
          BACKOFF, SLEEP, Billing.reserve, 14, , BoxOffice.export, MISLEADING
          BACKOFF, SLEEP, Catalog.price, , , , MISLEADING
          BACKOFF, SLEEP, BoxOffice.buy, , , , MISLEADING
          BACKOFF, HEAP, , , , , MISLEADING
          SMALL_POOL, CONNECTION_POOL, , , HikariPool-1, , TRUE
          BACKGROUND_JOB, CONNECTION_POOL, Accounting.settle, , HikariPool-1, , TRUE
          BACKGROUND_JOB, CONNECTION_POOL, , , HikariPool-1, , ABSENT
          BACKGROUND_JOB, CONNECTION_LEAK, , , HikariPool-1, , MISLEADING
          FUTURE, THREAD_POOL, Printer.render, , , , TRUE
          FUTURE, FUTURE, Tickets.issue, , , , ABSENT
          FUTURE, THREAD_POOL, , , mail, , MISLEADING
          SLOW_LOGGING, LOCK, Billing.reserve, , , , ABSENT
          BUSY_MACHINE, CPU, Billing.reserve, , , , MISLEADING
          ROW_LOCK, DATABASE_LOCK, , , update sales, , TRUE
          MISSING_INDEX, STATEMENT, , , select name, , MISLEADING
          """)
  void judgesFindingsByTheirFields(
      Fault fault,
      Finding.Kind kind,
      @Nullable String method,
      @Nullable Long line,
      @Nullable String resource,
      @Nullable String handler,
      Outcome expected)
      throws IOException {
    var finding =
        new Fields(
            kind,
            inApplication(method),
            line == null ? OptionalLong.empty() : OptionalLong.of(line),
            Optional.ofNullable(resource),
            inApplication(handler));
    assertThat(Outcome.of(fault, fault.site(Site.RESERVE), finding)).isSameAs(expected);
  }

  private static Optional<String> inApplication(@Nullable String method) {
    return Optional.ofNullable(method).map(name -> BoxOffice.class.getPackageName() + "." + name);
  }

  /** A finding that has only what the judge may read. */
  private record Fields(
      Kind kind,
      Optional<String> method,
      OptionalLong line,
      Optional<String> resource,
      Optional<String> handler)
      implements Finding {
    @Override
    public List<String> evidence() {
      throw new AssertionError("the judge read the evidence");
    }

    @Override
    public String culprit() {
      throw new AssertionError("the judge read the text");
    }

    @Override
    public TargetMetric metric() {
      throw new AssertionError("the judge read the metric");
    }

    @Override
    public double share() {
      throw new AssertionError("the judge read the share");
    }
  }
}
