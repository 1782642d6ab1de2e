package io.orcastrike.probes.internal.jfr;

import io.orcastrike.probes.internal.jfr.Stack.Frame;
import io.orcastrike.result.TargetMetric.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Divides the processor time of a JVM's threads among the classes in its execution samples.
 *
 * <p>A computation's samples spread over many small methods. Each sample therefore goes to the
 * innermost class that is in nearly as many samples as any of its callers from the same vendor.
 *
 * <p>Not safe for use by many threads.
 */
final class HotCode {
  private static final double NEARLY_ALL = 0.8;
  private static final double DECAY = 0.7;
  private static final int SAMPLES_TO_SETTLE = 30;
  private static final int MAX_SETTLED = 1_000;

  /** Time without samples, as in native code, must not all go to the few that there are. */
  private static final double MAX_SECONDS_PER_SAMPLE = 0.25;

  private final SiteSeries series;

  /** In how many recent samples a class or method is. */
  private final Map<String, Double> counts = new HashMap<>();

  /** Classes that keep their samples, so that a series does not come and go by chance. */
  private final Set<String> settled = new HashSet<>();

  HotCode(SiteSeries series) {
    this.series = series;
  }

  /** Records a period in which on average so many processors ran the sampled threads. */
  void add(List<Stack> samples, Instant from, Instant to, double processors) {
    counts.replaceAll((key, count) -> count * DECAY);
    counts.values().removeIf(count -> count < 0.1);
    Map<Stack, Integer> stacks = new HashMap<>();
    samples.forEach(stack -> stacks.merge(stack, 1, Integer::sum));
    stacks.keySet().removeIf(stack -> stack.site().isEmpty());
    stacks.forEach(this::count);
    double seconds = Duration.between(from, to).toNanos() / 1e9;
    double each = Math.min(processors / samples.size(), MAX_SECONDS_PER_SAMPLE / seconds);
    stacks.forEach((stack, count) -> series.add(site(stack), 0, from, to, each * count));
  }

  private void count(Stack stack, int samples) {
    Set<String> keys = new HashSet<>();
    for (Frame frame : ofOneVendor(stack)) {
      keys.add(frame.topLevelType());
      keys.add(frame.label());
    }
    keys.forEach(key -> counts.merge(key, (double) samples, Double::sum));
  }

  private Site site(Stack stack) {
    List<Frame> frames = ofOneVendor(stack);
    String type = innermostCommon(frames, Frame::topLevelType).topLevelType();
    if (counts.getOrDefault(type, 0.0) >= SAMPLES_TO_SETTLE && settled.size() < MAX_SETTLED) {
      settled.add(type);
    }
    List<Frame> own = frames.stream().filter(frame -> frame.topLevelType().equals(type)).toList();
    String method = "." + innermostCommon(own, Frame::label).sourceMethod();
    String entry = "." + own.getLast().sourceMethod();
    String caller = stack.callerOf(own.getLast());
    return new Site(
        Site.name("jfr_running", "class", type),
        Kind.RUNNING,
        "running " + Stack.simpleName(type),
        List.of(method + caller, method, entry + caller, entry, caller),
        1);
  }

  private Frame innermostCommon(List<Frame> frames, Function<Frame, String> key) {
    double most =
        frames.stream().map(key).mapToDouble(k -> counts.getOrDefault(k, 0.0)).max().orElse(0);
    return frames.stream()
        .filter(
            frame ->
                settled.contains(key.apply(frame))
                    || counts.getOrDefault(key.apply(frame), 0.0) >= NEARLY_ALL * most)
        .findFirst()
        .orElseThrow();
  }

  /** Returns the innermost frames outside the JDK, up to where another vendor's code called. */
  private static List<Frame> ofOneVendor(Stack stack) {
    String vendor = stack.site().orElseThrow().vendor();
    return stack.frames().stream()
        .filter(frame -> !frame.isJdk())
        .takeWhile(frame -> frame.vendor().equals(vendor))
        .toList();
  }
}
