package io.orcastrike.core.internal.metrics;

import io.orcastrike.core.internal.metrics.StepOrder.NestedStep;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Limits the number of distinct step names. Phases have a separate, small limit, since a client
 * names them, not the author. The number of groups in which steps appear is limited too.
 *
 * <p>Safe for use by many threads.
 */
public final class StepNameLimit {
  private static final int MAX_PHASES = 32;

  /** In how many groups a step may appear, on average. */
  private static final int GROUPS_PER_STEP = 2;

  private final Set<String> reserved;
  private final NameLimit steps;
  private final NameLimit phases;
  private final FairQuota<NestedStep> nested;

  public StepNameLimit(int max, Set<String> reserved) {
    this(max, 1, reserved);
  }

  /** Creates a limit shared by several senders. None can use it up alone. */
  StepNameLimit(int max, int sharers, Set<String> reserved) {
    this.reserved = Set.copyOf(reserved);
    this.steps = new NameLimit(max, sharers, reserved);
    this.phases = new NameLimit(MAX_PHASES, sharers, Set.of());
    this.nested = new FairQuota<>((long) GROUPS_PER_STEP * max, sharers);
  }

  /** Returns a step with "other" for a name over the limit, and outside of its group if need be. */
  public NestedStep step(int from, String group, String name) {
    String admitted = steps.admit(from, name);
    NestedStep place = new NestedStep(group.isEmpty() ? "" : steps.admit(from, group), admitted);
    return group.isEmpty() || nested.admits(from, place, 1) ? place : new NestedStep("", admitted);
  }

  /** Returns a phase with "other" for each name over the limit. */
  public NestedStep phase(int from, String request, String phase) {
    String parent = steps.admit(from, request);
    String given = SeriesKey.nameOfPhase(request, phase);
    return new NestedStep(
        parent,
        reserved.contains(given)
            ? given
            : SeriesKey.nameOfPhase(parent, phases.admit(from, phase)));
  }

  /** Returns a few names that were put under "other", or outside of their group. */
  public Stream<String> merged() {
    return Stream.of(steps.merged(), phases.merged(), nested.firstRefused().map(NestedStep::step))
        .flatMap(names -> names);
  }
}
