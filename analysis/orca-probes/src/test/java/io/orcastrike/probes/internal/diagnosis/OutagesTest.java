package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.DumpExamples.thread;
import static io.orcastrike.probes.internal.profile.Activity.POOL;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.result.Finding;
import io.orcastrike.result.Finding.Kind;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

/** Tells a database that was down from connections that have leaked. */
class OutagesTest {
  @Test
  void namesOnlyTheOutageIfTheServiceRecovers() {
    assertThat(refusing(starved(s -> s >= 5 && s < 24), s -> s >= 5 && s < 13))
        .singleElement()
        .returns(Kind.DATABASE_OUTAGE, Finding::kind)
        .returns(1.0, Finding::share)
        .returns(
            "the database refused connections from 00:05 to 00:13\nwhile requests were slow",
            Finding::text);
  }

  @Test
  void namesNoLeakIfTheDatabaseNeverReturns() {
    assertThat(refusing(starved(s -> s >= 15), s -> s >= 15))
        .extracting(Finding::kind)
        .containsExactly(Kind.DATABASE_OUTAGE);
  }

  @Test
  void namesALeakThatOutlastsTheOutage() {
    assertThat(refusing(starved(s -> s >= 5), s -> s >= 5 && s < 7))
        .extracting(Finding::kind)
        .containsExactly(Kind.CONNECTION_LEAK, Kind.DATABASE_OUTAGE);
  }

  @Test
  void namesEachOutage() {
    IntPredicate down = s -> (s >= 5 && s < 8) || (s >= 20 && s < 22);

    assertThat(refusing(starved(down), down).getFirst().culprit())
        .endsWith("from 00:05 to 00:08 and from 00:20 to 00:22");
  }

  @Test
  void explainsRequestsThatFailAtOnce() {
    TargetModel target =
        new TargetModel(time -> time >= 10 && time < 18 ? 1 : 0.005).failingAfter(0.01);

    assertThat(refusing(target, s -> s >= 10 && s < 18))
        .extracting(Finding::text)
        .containsExactly(
            "the database refused connections from 00:10 to 00:18\nwhile requests failed");
  }

  @Test
  void doesNotBlameAnOutageThatNoRequestNoticed() {
    assertThat(refusing(starved(s -> s >= 20), s -> s >= 5 && s < 8))
        .extracting(Finding::kind)
        .containsExactly(Kind.CONNECTION_LEAK);
  }

  @Test
  void namesNoLeakIfTheWaitingEndsAlthoughNoDatabaseIsWatched() {
    assertThat(starved(s -> s >= 10 && s < 20).findings(true))
        .singleElement()
        .returns(Kind.CONNECTION_POOL, Finding::kind)
        .satisfies(it -> assertThat(it.text()).contains("been down").doesNotContain("leak"));
  }

  @Test
  void namesADatabaseThatDidNotAnswerWhileRequestsWereSlow() {
    IntPredicate frozen = s -> s >= 5 && s < 20;
    Diagnosis diagnosis = silent(starved(frozen), frozen);

    assertThat(diagnosis.findings())
        .singleElement()
        .returns(Kind.DATABASE_OUTAGE, Finding::kind)
        .returns(
            "the database did not answer from 00:05 to 00:20\nwhile requests were slow",
            Finding::text);
    assertThat(diagnosis.warnings()).isEmpty();
  }

  @Test
  void onlyWarnsOfSilenceWhileRequestsWereFine() {
    Diagnosis diagnosis = silent(starved(_ -> false), s -> s >= 5 && s < 20);

    assertThat(diagnosis.findings()).isEmpty();
    assertThat(diagnosis.warnings().toString()).contains("did not answer from 00:05 to 00:20");
  }

  @Test
  void keepsTheCauseOfAShortPeakInALongSilence() {
    assertThat(silent(starved(s -> s >= 12 && s < 18), s -> s >= 5).findings())
        .extracting(Finding::kind)
        .containsExactly(Kind.CONNECTION_POOL);
  }

  private static Diagnosis silent(TargetModel target, IntPredicate when) {
    return target
        .series(Outages.silent("db"), "database_silent", s -> when.test(s) ? 1 : Double.NaN)
        .diagnosis(true);
  }

  /** Returns a target whose requests wait, in some seconds, for a pool that no thread uses. */
  private static TargetModel starved(IntPredicate when) {
    return new TargetModel(time -> when.test((int) time) ? 0.9 : 0.005)
        .limitedTo(0.5)
        .threads(s -> when.test(s) ? Map.of(thread("Orders.list", POOL, null), 90) : Map.of());
  }

  private static List<Finding> refusing(TargetModel target, IntPredicate when) {
    return target
        .series(Outages.refusing("db"), "refusing", s -> when.test(s) ? 1 : Double.NaN)
        .findings(true);
  }
}
