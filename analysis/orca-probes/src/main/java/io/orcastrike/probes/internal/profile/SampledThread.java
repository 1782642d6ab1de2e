package io.orcastrike.probes.internal.profile;

import io.orcastrike.result.Profile.Frame;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One thread in a dump.
 *
 * @param frames as in a profile's stack
 * @param libraryMethods the labels of those that the site has called, outermost first
 * @param description follows "3 threads were", as in {@code waiting for PostgreSQL}
 * @param resource the name of what it waits for, such as {@code PostgreSQL}; or empty
 * @param peer what it waits for, if that is a well-known client or server
 * @param blocker a thread that holds what this one waits for, if that is known
 */
public record SampledThread(
    List<Frame> frames,
    Site site,
    List<String> libraryMethods,
    Activity activity,
    String description,
    String resource,
    Optional<Peer> peer,
    @Nullable SampledThread blocker) {

  /** The resource of a thread that logs faster than the log's own thread can write. */
  public static final String LOG_QUEUE = "the queue of an asynchronous log appender";

  /** Returns the end of the chain of blockers. */
  public SampledThread root() {
    return blocker == null ? this : blocker.root();
  }

  /** Tells whether it is deadlocked, or waits for a thread that is. */
  public boolean isStuck() {
    return root().activity == Activity.DEADLOCK;
  }

  /** Tells whether it could be waiting for work, rather than working or being held up. */
  public boolean mayBeIdle() {
    return activity == Activity.PERMIT || (activity != Activity.RUNNING && !activity.competes());
  }

  int framesInChain() {
    return frames.size()
        + site.path().size()
        + libraryMethods.size()
        + (blocker == null ? 0 : blocker.framesInChain());
  }

  SampledThread masked(UnaryOperator<String> mask) {
    return new SampledThread(
        Site.masked(frames, mask),
        site.masked(mask),
        libraryMethods.stream().map(mask).toList(),
        activity,
        mask.apply(description),
        mask.apply(resource),
        peer,
        blocker == null ? null : blocker.masked(mask));
  }
}
