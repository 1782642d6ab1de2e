package io.orcastrike.core.internal.profile;

import io.orcastrike.result.Profile.Frame;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One thread in a dump.
 *
 * @param frames as in a profile's stack
 * @param description follows "3 threads were", as in {@code waiting for PostgreSQL}
 * @param resource the name of what it waits for, such as {@code PostgreSQL}; or empty
 * @param blocker a thread that holds what this one waits for, if that is known
 */
public record SampledThread(
    List<Frame> frames,
    Site site,
    Activity activity,
    String description,
    String resource,
    @Nullable SampledThread blocker) {

  /** Returns the end of the chain of blockers. */
  public SampledThread root() {
    return blocker == null ? this : blocker.root();
  }

  int framesInChain() {
    return frames.size() + (blocker == null ? 0 : blocker.framesInChain());
  }

  SampledThread masked(UnaryOperator<String> mask) {
    return new SampledThread(
        frames.stream()
            .map(
                at ->
                    new Frame(
                        mask.apply(at.type()),
                        mask.apply(at.method()),
                        at.line(),
                        at.application()))
            .toList(),
        site.masked(mask),
        activity,
        mask.apply(description),
        mask.apply(resource),
        blocker == null ? null : blocker.masked(mask));
  }
}
