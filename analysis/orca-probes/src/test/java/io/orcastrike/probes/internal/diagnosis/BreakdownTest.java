package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.DumpExamples.methods;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.site;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.slowInSecondHalf;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.texts;
import static io.orcastrike.probes.internal.diagnosis.DumpExamples.whenSlow;
import static io.orcastrike.probes.internal.profile.Activity.HTTP;
import static io.orcastrike.probes.internal.profile.Activity.LOCK;
import static io.orcastrike.probes.internal.profile.Activity.RUNNING;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.result.Finding;
import io.orcastrike.result.TargetMetric;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** About 250 requests are delayed, and no line has half of them. */
class BreakdownTest {
  private final TargetModel target = slowInSecondHalf();

  private static SampledThread at(Activity activity, String frames) {
    return new SampledThread(
        List.of(),
        site(frames.split(" ", -1)),
        List.of(),
        activity,
        activity.description(),
        "",
        Optional.empty(),
        null);
  }

  private TargetModel spread(Activity activity, String first, String second, String third) {
    return target.threads(
        whenSlow(
            Map.of(at(activity, first), 100, at(activity, second), 80, at(activity, third), 70)));
  }

  @Test
  void namesDeepestMethodWithHalfAndListsItsParts() {
    spread(
        HTTP,
        "Web.buy:3 Cart.pay:7 Tax.get:1",
        "Web.buy:3 Cart.pay:7 Post.get:2",
        "Web.buy:3 Cart.pay:9");

    assertThat(texts(target))
        .containsExactly(
            """
            250 threads were waiting for an HTTP response in several parts of Cart.pay
            Cart.pay was called from Web.buy (line 3)
            40% in Tax.get at line 7, 32% in Post.get at line 7, 28% at line 9\
            """);
  }

  @Test
  void namesNoSingleLineOfMethodThatMakesTheCallsItself() {
    Finding finding =
        spread(HTTP, "Cart.pay:7", "Cart.pay:8", "Cart.pay:9").findings(true).getFirst();

    assertThat(finding.line()).isEmpty();
    assertThat(finding.evidence()).contains("40% at line 7, 32% at line 8, 28% at line 9");
  }

  @Test
  void saysWhatEachPartDoesIfTheyDiffer() {
    target.threads(
        whenSlow(Map.of(at(HTTP, "Cart.pay:7"), 90, at(RUNNING, "Cart.pay:8 Pdf.draw:1"), 90)));

    assertThat(texts(target).getFirst())
        .contains(
            "180 threads were in several parts of Cart.pay",
            "50% at line 7 (waiting for an HTTP response)",
            "line 8 (using the CPU)");
  }

  @Test
  void findsMethodThatSeveralHandlersShare() {
    spread(HTTP, "Web.a Cart.pay Tax.get", "Web.b Cart.pay Post.get", "Web.c Cart.pay Bank.get");

    assertThat(methods(target)).containsExactly("Cart.pay");
  }

  @Test
  void blamesNoWrapperAroundLambdas() {
    spread(HTTP, "Web.a Timer.time Web.a", "Web.b Timer.time Web.b", "Web.c Timer.time Web.c");

    assertThat(methods(target)).containsExactly("Web.a", "Web.b", "Web.c");
  }

  @Test
  void blamesNoMethodForLocksThatOthersHold() {
    assertThat(methods(spread(LOCK, "Web.buy A.get", "Web.buy B.get", "Web.buy C.get")))
        .containsExactly("A.get", "B.get", "C.get");
  }

  @Test
  void blamesNoCallerOfALineThatJustMissesHalf() {
    target.threads(
        whenSlow(
            Map.of(
                at(HTTP, "Web.buy A.get"),
                95,
                at(HTTP, "Web.buy B.get"),
                30,
                at(HTTP, "Web.list"),
                90)));

    assertThat(methods(target)).containsExactly("A.get", "Web.list", "B.get");
  }

  @Test
  void blamesNoHandlerIfAFullHeapSlowsAllCode() {
    spread(RUNNING, "Web.buy A.get", "Web.buy B.get", "Web.buy C.get")
        .series("jvm", TargetMetric.Kind.RETAINED_SHARE, "heap", _ -> 0.97);

    assertThat(target.findings(true)).extracting(Finding::kind).containsExactly(Finding.Kind.HEAP);
  }

  @Test
  void blamesHandlerThatWaitsEvenIfTheHeapIsFull() {
    spread(Activity.SOCKET, "Web.buy A.get", "Web.buy B.get", "Web.buy C.get")
        .series("jvm", TargetMetric.Kind.RETAINED_SHARE, "heap", _ -> 0.97);

    assertThat(target.findings(true).getFirst().method()).contains("Web.buy");
  }

  @Test
  void staysAtLineThatHasHalf() {
    target.threads(
        whenSlow(Map.of(at(HTTP, "Cart.pay:7"), 160, at(HTTP, "Cart.pay:8 Tax.get:1"), 90)));

    assertThat(target.findings(true).getFirst().line()).hasValue(7);
  }

  @Test
  void blamesNoCallerForACallThatWasAsFullWhenFast() {
    SampledThread steady = at(HTTP, "Cart.pay:7 Bank.get:1");
    SampledThread slowed = at(HTTP, "Cart.pay:8 Tax.get:1");
    target.threads(second -> second < 15 ? Map.of(steady, 100) : Map.of(steady, 100, slowed, 180));

    assertThat(methods(target)).containsExactly("Tax.get");
  }
}
