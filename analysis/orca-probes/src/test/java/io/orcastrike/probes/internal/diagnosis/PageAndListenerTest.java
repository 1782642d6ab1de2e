package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.DumpExamples.JOB;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.RESERVE;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.methods;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.probes.internal.profile.ThreadDump;
import io.orcastrike.probes.internal.profile.ThreadDump.Pool;
import io.orcastrike.result.Fault;
import java.util.List;
import java.util.Map;
import java.util.function.DoublePredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the second half of the run, a page and a wait for a message are slow at once. */
class PageAndListenerTest {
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
  @CsvSource({"10, Billing.reserve", "90, Job.run"})
  void beginsWithTheCauseOfMostOfTheDelay(int pages, String method) {
    TargetModel target =
        withPages(pages)
            .failingInEachOf("confirmed", "page")
            .dumps(
                s ->
                    s < 15
                        ? TargetModel.dump(Map.of())
                        : new ThreadDump(
                            Map.of(JOB, pages * (4 + s % 3) / 2),
                            false,
                            false,
                            Map.of(),
                            List.of(LISTENER)));

    assertThat(methods(target)).startsWith(method);
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 30, 70, 90})
  void doesNotBlameAPageThatKeptItsLimit(int pages) {
    assertThat(
            methods(
                target(pages, Map.of(JOB, pages * 5 / 2), LISTENER).failingInEachOf("confirmed")))
        .containsExactly("Billing.reserve");
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 30, 70, 90})
  void doesNotBlameAListenerThatKeptItsLimit(int pages) {
    assertThat(methods(target(pages, Map.of(), LISTENER).failingInEachOf("page"))).isEmpty();
  }

  @Test
  void doesNotBlameTheListenerAloneIfMostOfTheDelayWasInAnUnseenPage() {
    Diagnosis diagnosis = bothFailing(90, Map.of(), LISTENER).diagnosis(true);

    assertThat(diagnosis.warnings()).singleElement().isInstanceOf(Fault.CauseUnknown.class);
  }

  @Test
  void namesACommonCauseOnceIfNoListenerIsBusy() {
    assertThat(methods(bothFailing(50, Map.of(JOB, 250)))).containsExactly("Job.run");
  }
}
