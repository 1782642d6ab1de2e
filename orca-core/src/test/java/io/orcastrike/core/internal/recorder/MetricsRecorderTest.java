package io.orcastrike.core.internal.recorder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.orcastrike.core.internal.metrics.MetricLimits;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.Redirect;
import io.orcastrike.core.internal.metrics.Reply;
import io.orcastrike.core.internal.metrics.SeriesStats;
import io.orcastrike.core.internal.metrics.Slices;
import io.orcastrike.core.internal.recorder.ScenarioRecorder.Call;
import io.orcastrike.core.internal.recorder.WorkloadRecorder.DropReason;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.IterationEvent.Connection;
import io.orcastrike.result.IterationEvent.Connection.State;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.CustomValuesData;
import io.orcastrike.result.internal.DroneHealthData;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetricsRecorderTest {
  private static final long T0 = 5_000_000_000_000L;

  private final MetricsRecorder recorder = new MetricsRecorder(T0, Set.of("judged"), text -> text);
  private final ScenarioRecorder scenario = scenarioOf(recorder);
  private final WorkloadRecorder load = recorder.workload("load");

  @Test
  void recordsStartsAndEndsInTheirOwnSeconds() {
    load.planned(false, at(900));
    load.started(false, at(1_100));
    scenario.ended(new Call(null, at(900), at(2_200), millis(1_300)), false, millis(200));

    assertThat(cut(1).workloads()).contains(load(1, 0));
    assertThat(cut(2).workloads()).contains(load(0, 1));
    SeriesStats ended = cut(3).series().get(0);
    assertThat(ended.key()).isEqualTo(Slices.key("a", "", IterationOutcome.SUCCEEDED));
    assertThat(ended.times()).isEqualTo(Slices.micros(1_300_000));
  }

  @Test
  void recordsEarlyEventsInFirstSecond() {
    load.started(false, at(-50));

    assertThat(cut(1).workloads()).contains(load(0, 1));
  }

  @Test
  void movesLateRecordsToNextSlice() {
    cut(1);
    scenario.ended(new Call(new IOException(), at(998), at(999), millis(1)), false, 0);
    load.dropped(false, DropReason.LIMIT, at(999), 3);
    MetricsSnapshot next = cut(2);

    assertThat(next.from()).isEqualTo(1);
    assertThat(next.series()).hasSize(1);
    assertThat(next.workloads())
        .contains(
            new MetricsSnapshot.WorkloadCounts(
                "load", false, 0, 0, new IterationTotals.Dropped(3, 0, 0)));
  }

  @Test
  void holdsBackCurrentSecondUntilEnd() {
    scenario.ended(new Call(null, at(1_004), at(1_005), millis(1)), false, 0);
    load.started(false, at(1_001));
    recorder.lag(at(1_001), millis(2));
    recorder.wakeUpLag(at(1_002), millis(3));
    recorder.value("size", at(1_003), 77, false);
    MetricsSnapshot first = cut(1);

    assertThat(first.series()).isEmpty();
    assertThat(first.distributions()).isEmpty();
    assertThat(first.drone().lag().isEmpty()).isTrue();
    MetricsSnapshot last = recorder.cutAll(2, DroneHealthData.UNKNOWN);
    assertThat(last.series()).hasSize(1);
    assertThat(last.workloads()).contains(load(0, 1));
    assertThat(last.distributions())
        .containsExactly(
            new MetricsSnapshot.CustomDistribution(
                "size", false, Slices.micros(CustomValuesData.scale(77))));
    assertThat(last.drone().lag()).isEqualTo(Slices.micros(2_000));
    assertThat(last.drone().wakeUpLag()).isEqualTo(Slices.micros(3_000));
    assertThat(recorder.cutAll(3, DroneHealthData.UNKNOWN).series()).isEmpty();
  }

  @Test
  void countsDropsByCause() {
    load.dropped(false, DropReason.LIMIT, at(0), 1);
    load.dropped(false, DropReason.GENERATOR, at(0), 2);
    load.dropped(true, DropReason.LATE, at(0), 3);

    assertThat(cut(1).workloads())
        .containsExactlyInAnyOrder(
            new MetricsSnapshot.WorkloadCounts(
                "load", false, 0, 0, new IterationTotals.Dropped(1, 2, 0)),
            new MetricsSnapshot.WorkloadCounts(
                "load", true, 0, 0, new IterationTotals.Dropped(0, 0, 3)));
  }

  @Test
  void separatesOutcomesStepsAndWarmUp() {
    for (IterationOutcome outcome : IterationOutcome.values()) {
      for (boolean warm : new boolean[] {true, false}) {
        scenario.ended(new Call(outcome, null, at(0), at(0), 0), warm, 0);
        scenario.recordGroup(
            scenario.step(null, "step", null),
            new Call(outcome, null, at(warm ? -1 : 0), at(0), 0));
      }
    }

    assertThat(cut(1).series()).hasSize(12).allMatch(series -> series.count() == 1);
  }

  @Test
  void countsChecks() {

    scenario.check("c", 0, true, false);
    scenario.check("c", 0, false, false);
    scenario.check("c", 0, false, true);

    assertThat(cut(1).checks()).containsExactly(new CheckResult("a", "c", 1, 2, 1));
    assertThat(cut(2).checks()).isEmpty();
  }

  @Test
  void keepsChecksAndCountsOfALaterSecondForItsSnapshot() {
    long later = T0 + 1_020_000_000L;
    scenario.check("c", later, false, false);
    recorder.count("stale", later, 1);

    assertThat(cut(1))
        .returns(List.of(), MetricsSnapshot::checks)
        .returns(List.of(), MetricsSnapshot::counters);
    assertThat(cut(2))
        .returns(List.of(new CheckResult("a", "c", 0, 1, 0)), MetricsSnapshot::checks)
        .returns(List.of(new MetricsSnapshot.Counter("stale", 1)), MetricsSnapshot::counters);
  }

  @Test
  void sumsCounters() {
    recorder.count("bytes", 0, 5);
    recorder.count("bytes", 0, 6);

    assertThat(cut(1).counters()).containsExactly(new MetricsSnapshot.Counter("bytes", 11));
    assertThat(cut(2).counters()).isEmpty();
  }

  @Test
  void countsNamesThatDifferInSecretAsOne() {
    MetricsRecorder masking =
        new MetricsRecorder(T0, Set.of(), text -> text.replaceAll("s3cret.", "***"));
    for (String name : List.of("key s3cret1", "key s3cret2")) {
      group(scenarioOf(masking), name);
      masking.count(name, 0, 1);
    }

    MetricsSnapshot snapshot = masking.cutAll(1, DroneHealthData.UNKNOWN);

    assertThat(snapshot.counters()).containsExactly(new MetricsSnapshot.Counter("key ***", 2));
    assertThat(snapshot.series())
        .extracting(series -> series.key().step() + " " + series.count())
        .containsExactly("key *** 2");
  }

  @Test
  void keepsNameOfThresholdThatMatchesSecretByChance() {
    MetricsRecorder masking =
        new MetricsRecorder(T0, Set.of("admin logins"), text -> text.replace("admin", "***"));
    masking.count("admin logins", 0, 1);

    assertThat(masking.cutAll(1, DroneHealthData.UNKNOWN).counters())
        .containsExactly(new MetricsSnapshot.Counter("admin logins", 1));
  }

  @Test
  void masksAndLimitsStatusesWithoutLosingCounts() {
    MetricsRecorder masking =
        new MetricsRecorder(T0, Set.of(), text -> text.replace("s3cret", "***"));
    for (int i = 0; i < 1_000; i++) {
      scenarioOf(masking)
          .recordRequest(
              null,
              new Call(null, at(0), at(1), millis(1)),
              new Reply(i + "s3cret".repeat(100), -1, 2, false));
    }

    SeriesStats cut = masking.cutAll(1, DroneHealthData.UNKNOWN).series().getFirst();

    assertThat(cut.statuses()).hasSize(101).containsEntry(Stats.OTHER, 900L);
    assertThat(cut.statuses().keySet())
        .allSatisfy(status -> assertThat(status).hasSizeLessThan(201).doesNotContain("s3"));
    assertThat(cut.sentBytes()).isZero();
    assertThat(cut.receivedBytes()).isEqualTo(2_000);
  }

  @Test
  void masksErrors() {
    MetricsRecorder masking =
        new MetricsRecorder(T0, Set.of(), text -> text.replace("s3cret", "***"));
    scenarioOf(masking)
        .error(
            scenarioOf(masking).step(null, "step", null),
            new IOException("with s3cret"),
            false,
            "",
            0,
            0,
            List.of(),
            () -> 0);

    assertThat(masking.cut(1, DroneHealthData.UNKNOWN, 0, 0, 0).errors())
        .singleElement()
        .satisfies(
            error -> {
              assertThat(error.samples()).containsExactly("IOException: with ***");
              assertThat(error.key().step()).isEqualTo("step");
            });
  }

  @Test
  void boundsMemoryWithMillionDistinctNames() {
    for (int i = 0; i < 1_000_000; i++) {
      group(scenario, "step " + i);
      if (i % 100 == 0) {
        scenario.check("check " + i, 0, true, false);
        recorder.count("counter " + i, 0, 1);
        recorder.value("value " + i, at(0), 1, false);
      }
    }
    group(scenario, "judged");
    MetricsSnapshot snapshot = cut(1);

    assertThat(snapshot.series()).hasSize(MetricLimits.MAX_NAMES + 2);
    assertThat(snapshot.series().stream().mapToLong(SeriesStats::count).sum()).isEqualTo(1_000_001);
    assertThat(snapshot.series())
        .extracting(series -> series.key().step())
        .contains("judged", "step 0", Stats.OTHER);
    assertThat(snapshot.checks()).hasSize(MetricLimits.MAX_NAMES + 1);
    assertThat(snapshot.counters()).hasSize(MetricLimits.MAX_NAMES + 1);
    assertThat(snapshot.distributions()).hasSize(MetricLimits.MAX_NAMES + 1);
    assertThat(snapshot.drone().mergedNames())
        .containsExactly("step 1000", "step 1001", "step 1002");
  }

  @Test
  void masksSecretsInMergedNames() {
    MetricsRecorder masking =
        new MetricsRecorder(0, Set.of(), text -> text.replace("hunter2", "***"));
    for (int i = 0; i < MetricLimits.MAX_NAMES; i++) {
      masking.count("counter " + i, 0, 1);
    }
    masking.count("login hunter2", 0, 1);

    assertThat(masking.cutAll(1, DroneHealthData.UNKNOWN).drone().mergedNames())
        .containsExactly("login ***");
  }

  @Test
  void reportsDroneHealth() {
    MetricsSnapshot snapshot = recorder.cut(1, new DroneHealthData(0.5, 0.1, 99), 12, 12, 3_000);

    assertThat(snapshot.drone().health().cpuShare()).isEqualTo(0.5);
    assertThat(snapshot.drone().inFlight()).isEqualTo(12);
    assertThat(snapshot.drone().oldestMicros()).isEqualTo(3_000);
    assertThat(snapshot.drone().mergedNames()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"-1, 0", "1, 0", "0, 2000000000"})
  void rejectsInvalidSliceRange(int from, int to) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Slices.of(from, to).build())
        .withMessageContaining("snapshot seconds must be ascending");
  }

  private static ScenarioRecorder scenarioOf(MetricsRecorder recorder) {
    return recorder.scenario("load", "a", new MeasuredPeriod(T0, at(60_000), false));
  }

  private static void group(ScenarioRecorder scenario, String name) {
    scenario.recordGroup(scenario.step(null, name, null), new Call(null, at(0), at(1), millis(1)));
  }

  private MetricsSnapshot cut(int to) {
    return recorder.cut(to, DroneHealthData.UNKNOWN, 0, 0, 0);
  }

  private static MetricsSnapshot.WorkloadCounts load(long planned, long started) {
    return new MetricsSnapshot.WorkloadCounts(
        "load", false, planned, started, IterationTotals.Dropped.ZERO);
  }

  private static long at(long millis) {
    return T0 + millis(millis);
  }

  private static long millis(long millis) {
    return millis * 1_000_000;
  }

  @Test
  void usesOneRecorderPerWorkload() {
    assertThat(recorder.workload("load")).isSameAs(load);
    assertThat(List.of(recorder.workload("b"))).doesNotContain(load);
  }

  @Test
  void masksAndLimitsReasonsWithoutLosingCounts() {
    MetricsRecorder masking =
        new MetricsRecorder(T0, Set.of(), text -> text.replace("s3cret", "***"));
    for (int i = 0; i < 1_000; i++) {
      scenarioOf(masking)
          .connection(new Connection("sse", State.LOST, i + "s3cret".repeat(100)), List.of());
    }

    List<MetricsSnapshot.Connections> cut =
        masking.cutAll(1, DroneHealthData.UNKNOWN).connections();

    assertThat(cut)
        .hasSize(51)
        .allSatisfy(
            each -> assertThat(each.event().reason()).hasSizeLessThan(201).doesNotContain("s3"));
    assertThat(cut.stream().mapToLong(MetricsSnapshot.Connections::count).sum()).isEqualTo(1_000);
    assertThat(masking.cutAll(2, DroneHealthData.UNKNOWN).connections()).isEmpty();
  }

  @Test
  void masksOnlyTheBeginningOfAHugeReason() {
    List<Integer> scanned = new ArrayList<>();
    MetricsRecorder masking =
        new MetricsRecorder(
            T0,
            Set.of(),
            text -> {
              scanned.add(text.length());
              return text;
            });

    scenarioOf(masking)
        .connection(new Connection("sse", State.LOST, "x".repeat(99_000)), List.of());

    assertThat(scanned).isNotEmpty().allMatch(length -> length <= 16_000);
  }

  private static void redirect(ScenarioRecorder to, String name, String path, Call call) {
    to.recordRequest(
        to.step(null, name, null), call, new Reply("200", 0, 0, false, new Redirect(path, false)));
  }

  @Test
  void countsRedirectsOfMeasuredSuccessesOnce() {
    ScenarioRecorder warmed =
        recorder.scenario("load", "b", new MeasuredPeriod(at(100), at(900), false));
    redirect(warmed, "cart", "/warm", new Call(null, at(1), at(2), 1));
    redirect(warmed, "cart", "/failed", new Call(new IOException(), at(200), at(201), 1));
    redirect(warmed, "cart", "/login", new Call(null, at(200), at(201), 1));

    assertThat(cut(1).redirects())
        .containsExactly(
            new MetricsSnapshot.Redirects("b", "cart", new Redirect("/login", false), 1));
    assertThat(cut(2).redirects()).isEmpty();
  }

  @Test
  void limitsPathsOfRedirectsWithoutLosingCounts() {
    for (int request = 0; request < 120; request++) {
      for (int i = 0; i < 25; i++) {
        redirect(
            scenario,
            "r" + request,
            "/" + "x".repeat(i) + "y".repeat(300),
            new Call(null, at(1), at(2), 1));
      }
    }

    List<MetricsSnapshot.Redirects> cut = cut(1).redirects();
    assertThat(cut).hasSize(2_000 + 120).allMatch(each -> each.to().path().length() <= 200);
    assertThat(cut).filteredOn(each -> each.request().equals("r1")).hasSize(20 + 1);
    assertThat(cut.stream().mapToLong(MetricsSnapshot.Redirects::count).sum()).isEqualTo(3_000);
  }
}
