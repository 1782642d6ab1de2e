package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.DumpExamples.HASH;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.JOB;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.RESERVE;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.methods;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.probes.internal.profile.ThreadDump;
import io.orcastrike.probes.internal.profile.ThreadDump.Pool;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Finding;
import io.orcastrike.result.RequestLocation;
import java.util.List;
import java.util.Map;
import java.util.function.DoublePredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In the second half of the run, a page and a wait for a message are slow at once. */
class SeparateCausesTest {
  private static final Pool LISTENER = new Pool("orders", Map.of(RESERVE, 1), true);

  /** Takes the percentage of pages. Each percent makes 2.5 requests in flight. */
  private static TargetModel withPages(int pages) {
    DoublePredicate isPage = start -> Math.round(start * 100) % 100 < pages;
    return DumpExamples.slowInSecondHalf()
        .limitedTo(1)
        .named("page", isPage)
        .named("confirmed", isPage.negate());
  }

  private static TargetModel target(int pages, Map<SampledThread, Integer> threads, Pool... pools) {
    var slow = new ThreadDump(threads, false, false, Map.of(), List.of(pools));
    return withPages(pages).dumps(s -> s < 15 ? TargetModel.dump(Map.of()) : slow);
  }

  private static TargetModel bothFailing(
      int pages, Map<SampledThread, Integer> threads, Pool... pools) {
    return target(pages, threads, pools).failingInEachOf("confirmed", "page");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 10, 48, 50, 52, 90})
  void namesEachCauseForItsOwnRequest(int pages) {
    List<Finding> found = bothFailing(pages, Map.of(JOB, pages * 5 / 2), LISTENER).findings(true);

    assertThat(found).hasSize(2);
    assertThat(found.getFirst().culprit())
        .startsWith("for \"confirmed\", ")
        .contains("Billing.reserve", "\"orders\"");
    assertThat(found.getLast().culprit()).startsWith("for \"page\", ").contains("Job.run");
  }

  @Test
  void namesThePageWhoseFewThreadsComeAndGo() {
    var calm = TargetModel.dump(Map.of());
    TargetModel target =
        withPages(4)
            .failingInEachOf("confirmed", "page")
            .dumps(
                s ->
                    s < 15
                        ? calm
                        : new ThreadDump(
                            Map.of(JOB, 7 + 3 * (s % 3)),
                            false,
                            false,
                            Map.of(),
                            List.of(LISTENER)));

    assertThat(methods(target)).containsExactly("Billing.reserve", "Job.run");
  }

  @Test
  void namesBothCausesIfALimitOnAllRequestsFailed() {
    assertThat(methods(target(10, Map.of(JOB, 25), LISTENER)))
        .containsExactly("Billing.reserve", "Job.run");
  }

  @Test
  void namesTheListenerBesideAPageThatComputes() {
    assertThat(methods(bothFailing(60, Map.of(HASH, 150), LISTENER)))
        .containsExactly("Billing.reserve", "Passwords.hash");
  }

  @Test
  void namesTheListenerBesideAnExecutorThatHoldsUpThePage() {
    assertThat(methods(bothFailing(10, Map.of(), LISTENER, new Pool("mailer", Map.of(JOB, 4)))))
        .containsExactly("Billing.reserve", "Job.run");
  }

  @Test
  void doesNotBlameTheListenerForAPageWhoseCauseIsUnknown() {
    Diagnosis diagnosis = bothFailing(10, Map.of(), LISTENER).diagnosis(true);

    assertThat(diagnosis.findings())
        .extracting(Finding::culprit)
        .singleElement()
        .asString()
        .startsWith("for \"confirmed\", ");
    assertThat(diagnosis.warnings())
        .singleElement()
        .isInstanceOfSatisfying(
            Fault.CauseUnknown.class,
            it -> assertThat(it.reason()).startsWith("for \"page\", 100% of the delayed"));
    assertThat(diagnosis.locations())
        .extracting(RequestLocation::place)
        .containsExactly("at a line of code", "in a queue", "not seen");
  }

  @Test
  void namesNoCauseForAPageThatKeptItsOwnLimit() {
    assertThat(methods(target(10, Map.of(JOB, 25), LISTENER).failingInEachOf("confirmed")))
        .containsExactly("Billing.reserve");
  }

  @Test
  void namesACommonCauseOnceIfNoListenerIsBusy() {
    assertThat(bothFailing(50, Map.of(JOB, 250)).findings(true))
        .extracting(Finding::culprit)
        .singleElement()
        .asString()
        .doesNotStartWith("for ");
  }
}
