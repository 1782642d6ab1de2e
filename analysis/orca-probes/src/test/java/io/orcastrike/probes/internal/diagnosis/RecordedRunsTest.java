package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.result.Finding.Kind.CARRIER_THREAD;
import static io.orcastrike.result.Finding.Kind.CPU;
import static io.orcastrike.result.Finding.Kind.CPU_CONTENTION;
import static io.orcastrike.result.TargetMetric.Kind.NUMBER;
import static io.orcastrike.result.TargetMetric.Kind.PAUSED;
import static io.orcastrike.result.TargetMetric.Kind.SHARE;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Selector;
import io.orcastrike.core.internal.probe.LoadSlotDataBuilder;
import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.DumpHistory;
import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.result.Finding;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.spi.LoadSlot;
import io.orcastrike.spi.LoadSlot.Part;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Figures from runs of 1,000 users who think for 10 to 30 s, and so reach the steps in waves. The
 * step "brochure" takes 1.5 s by design, and has a threshold that it passes.
 */
class RecordedRunsTest {
  private static final int FIRST_SECOND = 25;
  private static final Selector BROCHURE = step("brochure");
  private static final Selector CANCEL = step("cancel");

  private static final SampledThread PRINTING =
      thread("Partner.call", "Pages.brochure", "Pages.brochure", Activity.HTTP, null);
  private static final SampledThread REFUNDING =
      thread("Bookings.refund", "Pages.cancel", "Pages.cancel", Activity.SLEEP, null);
  private static final SampledThread QUOTING =
      thread("Partner.call", "Rates.session", "Pages.quote", Activity.HTTP, null);
  private static final SampledThread RUNNING =
      thread("org.eclipse.jetty", "", "", Activity.RUNNING, null);

  private final DumpHistory dumps = new DumpHistory("jvm", text -> text);

  private static Selector step(String name) {
    return new Selector(Optional.empty(), Optional.of(name));
  }

  private static SampledThread thread(
      String method, String caller, String handler, Activity activity, SampledThread blocker) {
    Site site = DumpExamples.site(handler, caller, method + ":12");
    return new SampledThread(
        List.of(),
        site,
        List.of(),
        activity,
        activity.description(),
        "",
        Optional.empty(),
        blocker);
  }

  private void dump(int second, int brochure, int cancel, int quote) {
    var threads = new HashMap<>(Map.of(PRINTING, brochure, REFUNDING, cancel, QUOTING, quote));
    threads.values().removeIf(count -> count == 0);
    dumps.add(second, TargetModel.dump(threads));
  }

  /** Takes how many requests of each step ended in each second. 55 others take 15 ms each. */
  private static List<LoadSlot> load(String brochures, String cancels) {
    String[] printed = brochures.split(" ", -1);
    String[] cancelled = cancels.split(" ", -1);
    List<LoadSlot> load = new ArrayList<>();
    for (int i = 0; i < printed.length; i++) {
      int slow = Integer.parseInt(printed[i]);
      int slower = i < cancelled.length ? Integer.parseInt(cancelled[i]) : 0;
      Part brochure = new Part(slow > 0 ? 1.51 : 0, 1.51 * slow);
      Part cancel = new Part(slower > 0 ? 1.8 : 0, 1.8 * slower);
      load.add(
          LoadSlotDataBuilder.builder()
              .fromSecond(FIRST_SECOND + i)
              .toSecond(FIRST_SECOND + i + 1)
              .requests(55L + slow + slower)
              .latency(slow + slower > 2 ? 1.51 : 0.04)
              .waited(55 * 0.015 + brochure.waited() + cancel.waited())
              .parts(Map.of(BROCHURE, brochure, CANCEL, cancel))
              .build());
    }
    return load;
  }

  private List<Finding> findings(List<LoadSlot> load, Map<Selector, Double> failed) {
    var any = new TargetSeries(new TargetMetric("jvm", "threads", NUMBER, "threads"), List.of());
    return Observations.diagnose(load, List.of(any), List.of(dumps), List.of(), failed, Set.of())
        .findings();
  }

  /** Both handlers have 23 threads in these dumps, so only their names tell them apart. */
  @Test
  void namesFailedStepBesideSlowPageWithAsManyThreads() {
    List<LoadSlot> load =
        load(
            "10 9 11 7 14 8 14 11 13 12 13 19 15 18 12 8 11 12 7 7 5 3 7 7 4 6 5 3 2 3 1 0 0 0 0 0"
                + " 0 0 0 0 0 0 0 1 0 0 0 0 0 0 0 0 1 1 1 0 0 2 2 0 1 2 2 3 0 2 6 3 2 3",
            "0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1 0 1 0 1 1 0 0 0 0 0 2 0 1 0 0 2 1 1 2 1"
                + " 0 1 0 1 3 3 3 1 3 3 0 2 2 0 2 1 4 2 1 3 1 0 1 1 1 1 3");
    dump(48, 9, 1, 0);
    dump(52, 5, 0, 1);
    dump(58, 0, 2, 1);
    dump(62, 0, 3, 0);
    dump(68, 0, 1, 0);
    dump(74, 0, 4, 0);
    dump(78, 1, 3, 0);
    dump(81, 2, 2, 0);
    dump(85, 2, 3, 1);
    dump(88, 1, 1, 0);
    dump(92, 3, 3, 1);

    assertThat(findings(load, Map.of(CANCEL, 1.0)))
        .extracting(finding -> finding.method().orElseThrow())
        .containsExactly("Bookings.refund");
  }

  @Test
  void namesNothingIfSlowPageThatPassedSetsTheLatencyOfSomeSeconds() {
    List<LoadSlot> load =
        load(
            "7 12 11 15 13 13 13 17 16 13 11 13 13 14 5 17 14 10 11 6 6 8 8 4 6 4 3 1 0 3 0 0 0 0 0"
                + " 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1 0 0 1 0 1 3 2 0 0 1 2 6 2 1 4 2 0 2",
            "0");
    Map.of(29, 17, 32, 25, 35, 21, 41, 17, 46, 9, 62, 0, 70, 0, 79, 1)
        .forEach((second, threads) -> dump(second, threads, 0, 0));

    assertThat(findings(load, Map.of())).isEmpty();
    assertThat(findings(load, Map.of(BROCHURE, 1.0))).isNotEmpty();
  }

  @Test
  void saysThatMoreStepsFailedThanItNames() {
    List<LoadSlot> load = load("9 9 9 9 9 9", "9 9 9 9 9 9");
    Map<Selector, Double> failed = new LinkedHashMap<>();
    List.of(CANCEL, BROCHURE, step("pay")).forEach(part -> failed.put(part, 1.0));
    assertThat(Sentences.when(SlowSeconds.of(load, failed)))
        .contains("in cancel or brochure or pay was");

    failed.put(step("buy"), 1.0);
    assertThat(Sentences.when(SlowSeconds.of(load, failed))).contains("or pay or others was");
  }

  @Test
  void namesStallInRunThatPassedBesideSlowPage() {
    var target =
        new TargetModel(
                start -> start >= 20 && start < 26 ? 26.01 - start : start % 1 < 0.2 ? 1.5 : 0.01)
            .failingIn("brochure", start -> start % 1 < 0.2)
            .series("jvm", PAUSED, "paused", s -> s >= 20 && s < 26 ? 1 : 0);

    assertThat(target.findings(false).getFirst().text()).contains("paused");
  }

  @Test
  void namesPinningCodeOfTheBlockedJvmWithoutDumps() {
    Diagnosis diagnosis =
        new TargetModel(_ -> 2.5)
            .pinned("other", Map.of(REFUNDING.site(), 100))
            .pinned("jvm", Map.of(REFUNDING.site(), 3, QUOTING.site(), 57))
            .series(
                new TargetMetric("jvm", "", PAUSED, "").withCause(CARRIER_THREAD),
                "blocked by pinned virtual threads",
                _ -> 1)
            .diagnosis(true);

    assertThat(diagnosis.profiles()).isEmpty();
    assertThat(diagnosis.warnings()).isEmpty();
    Finding finding = diagnosis.findings().getFirst();
    assertThat(finding.text())
        .startsWith("Partner.call (line 12) pinned virtual threads\n")
        .contains("was called from Rates.session");
    assertThat(finding.method()).contains("Partner.call");
    assertThat(finding.line()).hasValue(12);
    assertThat(finding.handler()).contains("Pages.quote");
  }

  /** Other processes are busy throughout. In the slow seconds, about 60 requests wait. */
  private static Diagnosis onFullMachine(int printing, int running) {
    var target = new TargetModel(start -> start < 15 ? 0.01 : 0.6);
    var slow = Map.of(PRINTING, printing, RUNNING, running);
    target.threads(s -> s < 15 ? Map.of(PRINTING, 20) : slow);
    for (String source : List.of("metrics", "jvm")) {
      var share = new TargetMetric(source, "", SHARE, "");
      target
          .series(share.withCause(CPU), "CPU of the process", _ -> 0.08)
          .series(share.withCause(CPU), "CPU of the machine", s -> s < 15 ? 0.94 : 1)
          .series(share.withCause(CPU_CONTENTION), "CPU of others", s -> s < 15 ? 0.83 : 0.91);
    }
    var processors = new TargetMetric("jvm", "", NUMBER, "").withCause(CPU);
    return target.series(processors, "used", s -> s < 15 ? 0.2 : 0.17).diagnosis(true);
  }

  @Test
  void namesOtherProcessesOnceIfNothingElseStandsOut() {
    Diagnosis diagnosis = onFullMachine(7, 3);

    assertThat(diagnosis.findings()).extracting(Finding::kind).containsExactly(CPU_CONTENTION, CPU);
    assertThat(diagnosis.findings().getFirst().text()).containsOnlyOnce("other processes");
    assertThat(diagnosis.warnings()).singleElement().asString().contains("had no thread");
  }

  @Test
  void namesOtherProcessesAfterTheWaits() {
    assertThat(onFullMachine(68, 11).findings())
        .extracting(Finding::kind)
        .containsExactly(Finding.Kind.HTTP_CALL, CPU_CONTENTION);
  }
}
