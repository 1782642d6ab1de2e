package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.DumpExamples.HASH;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.JOB;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.RESERVE;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.methods;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.site;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.slowInSecondHalf;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.thread;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.whenSlow;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.Peer;
import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Finding;
import io.orcastrike.result.TargetMetric;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** About 200 requests are delayed, at several places. */
class SlownessCausesTest {
  private static final Map<SampledThread, Integer> SPREAD =
      Map.of(RESERVE, 100, JOB, 76, HASH, 50, thread("Mail.send", Activity.FILE, null), 25);

  private final TargetModel target = slowInSecondHalf().limitedTo(0.5);

  @Test
  void listsTheThreeLargestPlacesWithTheirShares() {
    assertThat(target.threads(whenSlow(SPREAD)).findings(true))
        .extracting(Finding::culprit)
        .containsExactly(
            "40% of the delay was in Billing.reserve (line 88), waiting for the network",
            "30% of the delay was in Job.run (line 88), sleeping",
            "20% of the delay was in Passwords.hash (line 88), using the CPU");
  }

  @Test
  void listsNoSmallPlacesInARunThatPassed() {
    assertThat(target.threads(whenSlow(SPREAD)).findings(false)).isEmpty();
  }

  @Test
  void listsSmallPlacesEvenIfMostRequestsWereNotSeen() {
    target.threads(s -> s < 15 ? Map.of() : Map.of(RESERVE, 20 + 20 * (s % 3), JOB, 30));

    assertThat(methods(target)).containsExactly("Billing.reserve", "Job.run");
    assertThat(target.diagnosis(true).warnings())
        .singleElement()
        .isInstanceOf(Fault.CauseUnknown.class);
  }

  @ParameterizedTest
  @CsvSource({
    "MARIADB, false",
    "MYSQL, false",
    "ORACLE, false",
    "SQL_SERVER, false",
    "POSTGRESQL, true"
  })
  void advisesReadingThePlanOfAnySqlDatabase(Peer peer, boolean offersProbe) {
    var querying =
        new SampledThread(
            List.of(),
            site("Pets.find:5"),
            List.of(),
            Activity.SOCKET,
            peer.description(),
            peer.resource(),
            Optional.of(peer),
            null);
    target.threads(whenSlow(Map.of(querying, 200)));

    String remedy = target.findings(true).getFirst().remedy().orElseThrow();
    assertThat(remedy).contains("explain", "index");
    assertThat(remedy.contains("--database")).isEqualTo(offersProbe);
    assertThat(target.sessions(_ -> Map.of()).findings(true).getFirst().remedy().orElseThrow())
        .doesNotContain("--database");
  }

  @Test
  void keepsALargeSecondPlaceBesideOneThatHasHalf() {
    target.threads(whenSlow(Map.of(RESERVE, 130, JOB, 100, HASH, 20)));

    assertThat(methods(target)).containsExactly("Billing.reserve", "Job.run");
  }

  @Test
  void putsAFullHeapBeforeSmallPlaces() {
    target
        .threads(whenSlow(SPREAD))
        .series("jvm", TargetMetric.Kind.RETAINED_SHARE, "heap", _ -> 0.97);

    assertThat(target.findings(true).getFirst().kind()).isEqualTo(Finding.Kind.HEAP);
  }

  @Test
  void advisesChangingALockedBlockOnlyIfItIsTheApplications() {
    assertThat(remedyWhileLockIsHeldAt(site("Rates.get:5")).orElseThrow())
        .contains("inside a library", "Cache.load");
    assertThat(remedyWhileLockIsHeldAt(site("Rates.get:5", "Rates.fetch:9"))).isEmpty();
  }

  private static Optional<String> remedyWhileLockIsHeldAt(Site site) {
    var holder =
        new SampledThread(
            List.of(), site, List.of(), Activity.SLEEP, "sleeping", "", Optional.empty(), null);
    var waiter =
        new SampledThread(
            List.of(),
            site("Rates.get:5"),
            List.of("Cache.load"),
            Activity.LOCK,
            "waiting",
            "",
            Optional.empty(),
            holder);
    return slowInSecondHalf()
        .threads(whenSlow(Map.of(waiter, 200)))
        .findings(true)
        .getFirst()
        .remedy();
  }
}
