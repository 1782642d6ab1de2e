package io.orcastrike.core.internal.metrics;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The order in which a scenario makes its steps. A new step goes right after the one that preceded
 * it, so a step that the first visitors skipped still finds its place.
 *
 * <p>Safe for use by many threads.
 */
public final class StepOrder {
  /** Later places are left out, and come last. */
  public static final int MAX_PLACES = 1_000;

  private final List<NestedStep> places = new ArrayList<>();
  private final Set<NestedStep> known = new HashSet<>();
  private boolean hasChanged;

  /** A step within the group or request of that name; {@link SeriesKey} describes both. */
  public record NestedStep(String parent, String step) {}

  /**
   * Adds a step, unless it is known.
   *
   * @param previous null if it is the first of its iteration
   */
  public synchronized void add(NestedStep nested, @Nullable NestedStep previous) {
    if (admits(nested)) {
      places.add(previous == null ? 0 : places.indexOf(previous) + 1, nested);
    }
  }

  /** Adds a step at the end, unless it is known. */
  public synchronized void addLast(NestedStep nested) {
    if (admits(nested)) {
      places.add(nested);
    }
  }

  /** Adds the steps that a drone has seen, in its order. */
  synchronized void addAll(List<NestedStep> others) {
    for (int i = 0; i < others.size(); i++) {
      add(others.get(i), i == 0 ? null : others.get(i - 1));
    }
  }

  private boolean admits(NestedStep nested) {
    boolean isNew = known.size() < MAX_PLACES && known.add(nested);
    hasChanged |= isNew;
    return isNew;
  }

  /** Returns all places if one was added since the last call, or else none. */
  public synchronized List<NestedStep> cut() {
    List<NestedStep> cut = hasChanged ? List.copyOf(places) : List.of();
    hasChanged = false;
    return cut;
  }

  /** Returns the position of each step. */
  synchronized Map<NestedStep, Integer> positions() {
    Map<NestedStep, Integer> positions = new HashMap<>();
    places.forEach(nested -> positions.put(nested, positions.size()));
    return positions;
  }
}
