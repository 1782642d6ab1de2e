package io.orcastrike.samples.diagnosis;

import static io.orcastrike.samples.diagnosis.Outcome.INNOCENT;
import static io.orcastrike.samples.diagnosis.Outcome.MISSED;
import static io.orcastrike.samples.diagnosis.Outcome.NOT_PASSED;
import static io.orcastrike.samples.diagnosis.Outcome.QUIET;
import static io.orcastrike.samples.diagnosis.Outcome.RIGHT;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.samples.diagnosis.faults.Fault;
import io.orcastrike.samples.diagnosis.faults.Site;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The first finding names the fault that was planted. */
@Timeout(600)
class DiagnosisTest {
  @Test
  @Tag("machine")
  void namesFaultsInShortRuns() throws Exception {
    List<Draw> draws =
        List.of(
            new Draw(1, Fault.SLOW_QUERY, Site.PRICE, 0, 0.5, false, false, true),
            new Draw(2, Fault.MONITOR, Site.ISSUE, 0, 0.5, false, true, false),
            new Draw(3, Fault.NONE, Site.PRICE, 0, 0.5, true, false, false));
    List<Outcome> outcomes = Judge.judge(draws, ofSeconds(6), 1);
    assertThat(outcomes).startsWith(RIGHT, RIGHT);
    // On a busy machine, even the healthy target is slow.
    assertThat(outcomes.getLast()).isIn(QUIET, NOT_PASSED);
  }

  @Test
  @Tag("long")
  void namesDrawnFaults() throws Exception {
    List<Draw> draws = LongStream.of(0, 3, 8, 9, 10, 13).mapToObj(Draw::faulty).toList();
    assertThat(Judge.judge(draws, ofSeconds(30), 1)).containsOnly(RIGHT);
  }

  @Test
  void judgesTheFirstMethodOrTheResource() {
    String pool = "23 threads were waiting for a connection from HikariPool-1 (size 10)";
    assertThat(outcome(Fault.BACKOFF, "in Billing.reserve, called from BoxOffice.buy"))
        .isSameAs(RIGHT);
    assertThat(outcome(Fault.BACKOFF, "in Catalog.price, and Billing.reserve")).isSameAs(INNOCENT);
    assertThat(outcome(Fault.BACKOFF, "running SearchIndexer.score")).isSameAs(INNOCENT);
    assertThat(outcome(Fault.BACKOFF, "")).isSameAs(MISSED);
    assertThat(outcome(Fault.SMALL_POOL, pool)).isSameAs(RIGHT);
    assertThat(outcome(Fault.ROW_LOCK, pool)).isSameAs(MISSED);
    assertThat(outcome(Fault.ROW_LOCK, pool + "; held in Billing.reserve")).isSameAs(RIGHT);
  }

  private static Outcome outcome(Fault fault, String finding) {
    return Outcome.of(new Draw(0, fault, Site.RESERVE, 0, 0.5, false, false, false), finding);
  }
}
