package io.orcastrike.probes.internal.threads;

import io.orcastrike.probes.internal.profile.Site;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordedMethod;
import jdk.jfr.consumer.RecordedStackTrace;

/**
 * Finds the application's code in the stack traces of Flight Recorder.
 *
 * <p>Used by one thread at a time.
 */
public final class RecordedStacks {
  private static final int MAX_CACHED = 20_000;

  private final List<String> packages;
  private final Map<List<?>, Optional<ClassifiedFrame>> frames = new HashMap<>();

  // The events of a chunk share their stack traces.
  private final Map<RecordedStackTrace, Stack> stacks = new WeakHashMap<>();

  /**
   * Creates a reader.
   *
   * @param packages the application's; if empty, all but the JDK and well-known libraries
   */
  public RecordedStacks(List<String> packages) {
    this.packages = packages;
  }

  /** Returns the application's method and line, or else a library's filter or the library. */
  public Site site(RecordedStackTrace trace) {
    return stack(trace).site();
  }

  /**
   * Returns the application's method, or else the library. It is unknown if the trace was cut
   * before any method of the application.
   */
  public Optional<Site> method(RecordedStackTrace trace) {
    Stack stack = stack(trace);
    return trace.isTruncated() && stack.ownFrames().isEmpty()
        ? Optional.empty()
        : Optional.of(stack.method());
  }

  private Stack stack(RecordedStackTrace trace) {
    if (frames.size() > MAX_CACHED) {
      frames.clear();
    }
    return stacks.computeIfAbsent(
        trace,
        _ -> new Stack(trace.getFrames().stream().flatMap(at -> classify(at).stream()).toList()));
  }

  private Optional<ClassifiedFrame> classify(RecordedFrame frame) {
    RecordedMethod method = frame.getMethod();
    if (method == null || method.getType() == null) {
      return Optional.empty();
    }
    String type = method.getType().getName();
    String name = method.getName();
    int line = frame.getLineNumber();
    return frames.computeIfAbsent(
        List.of(type, name, line),
        _ ->
            ClassifiedFrame.isGenerated(type)
                ? Optional.empty()
                : Optional.of(ClassifiedFrame.of(type, name, line, packages)));
  }
}
