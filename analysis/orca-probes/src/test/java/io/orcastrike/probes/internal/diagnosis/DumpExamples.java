package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.profile.Activity.RUNNING;
import static io.orcastrike.probes.internal.profile.Activity.SLEEP;
import static io.orcastrike.probes.internal.profile.Activity.SOCKET;

import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Profile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Threads and a target for tests of the findings that come from thread dumps. */
final class DumpExamples {
  static final SampledThread RESERVE = thread("Billing.reserve", SOCKET, null);
  static final SampledThread LIST = thread("Orders.list", SOCKET, null);
  static final SampledThread JOB = thread("Job.run", SLEEP, null);
  static final SampledThread HASH = thread("Passwords.hash", RUNNING, null);

  private DumpExamples() {}

  /** Returns a target with about 250 requests under way in the second half of the run. */
  static TargetModel slowInSecondHalf() {
    return new TargetModel(start -> start < 15 ? 0.01 : 2.5);
  }

  static SampledThread thread(String method, Activity activity, SampledThread blocker) {
    Profile.Frame frame =
        new Profile.Frame(method.split("\\.", 2)[0], method.split("\\.", 2)[1], 88, true);
    return new SampledThread(
        List.of(frame),
        Site.of(List.of(frame)),
        List.of(),
        activity,
        activity.description(),
        activity == Activity.POOL ? "main" : "",
        Optional.empty(),
        blocker);
  }

  static IntFunction<Map<SampledThread, Integer>> whenSlow(Map<SampledThread, Integer> threads) {
    return second -> second < 15 ? Map.of(LIST, 1) : threads;
  }

  static List<String> texts(TargetModel target) {
    return target.findings(true).stream()
        .map(Finding::text)
        .map(text -> text.replace("\nwhile p95 was above 2 s", ""))
        .toList();
  }

  static List<String> methods(TargetModel target) {
    return target.findings(true).stream().map(finding -> finding.method().orElseThrow()).toList();
  }

  /** Returns a site from frames such as {@code Cart.add:12}, outermost first. Skips empty ones. */
  static Site site(String... frames) {
    return Site.of(
        Stream.of(frames)
            .filter(frame -> !frame.isEmpty())
            .map(frame -> (frame + ":0").split(":|\\.(?=[^.]*$)", -1))
            .map(parts -> new Profile.Frame(parts[0], parts[1], Integer.parseInt(parts[2]), true))
            .toList());
  }
}
