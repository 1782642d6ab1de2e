package io.orcastrike.core.internal.verdict;

import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The sum of the latest seconds. Moving it takes constant time on average, whatever its length.
 *
 * <p>Counts are never subtracted, which would leave rounding errors and cannot undo a maximum.
 * Instead, time is cut into blocks as long as the window, so that every window is the end of one
 * block and the beginning of the next (van Herk, 1992).
 *
 * <p>Values are kept packed, in a bounded number of slices, and subtracted slice by slice. So a
 * window of more than an hour drops old values slightly late, by up to 1/3,600 of its length. Its
 * counts are always exact, and they alone decide whether it passes.
 *
 * <p>Used by one thread at a time.
 */
final class Window {
  private static final int MAX_SLICES = 3_600;

  private final int length;
  private final int secondsPerSlice;

  /** The seconds of the window, each at its number modulo the length. */
  private final List<Slot> slots = new ArrayList<>();

  private final Deque<Distribution> slices = new ArrayDeque<>();
  private final DistributionBuilder values = new DistributionBuilder();
  private DistributionBuilder openSlice = new DistributionBuilder();
  private Sample openBlock = new Sample();

  private boolean endsExactly = true;
  private int end;

  /**
   * A second of the window.
   *
   * @param counts the counts of this second; once its block is complete, the sum from this second
   *     to the end of the block
   */
  private record Slot(Sample counts, boolean startsExactly) {}

  /** Creates a window of this many seconds. */
  Window(int length) {
    this.length = length;
    this.secondsPerSlice = Math.ceilDiv(length, MAX_SLICES);
  }

  /**
   * Moves the window by a second.
   *
   * @param isExact false if it is not known what belongs to this second and what to the next
   */
  void add(Sample sample, boolean isExact) {
    Slot slot = new Slot(new Sample().addCounts(sample), endsExactly);
    if (end < length) {
      slots.add(slot);
    } else {
      if (end % length == 0) {
        closeBlock();
      }
      slots.set(end % length, slot);
    }
    openBlock.addCounts(sample);

    endsExactly = isExact;
    end++;
    moveValues(sample.values);
  }

  private void closeBlock() {
    for (int i = length - 2; i >= 0; i--) {
      slots.get(i).counts.addCounts(slots.get(i + 1).counts);
    }
    openBlock = new Sample();
  }

  private void moveValues(DistributionBuilder added) {
    values.add(added);
    openSlice.add(added);
    if (end % secondsPerSlice == 0) {
      slices.addLast(openSlice.build().packed());
      openSlice = new DistributionBuilder();
    }
    if (start() > 0 && start() % secondsPerSlice == 0) {
      values.subtract(slices.removeFirst());
    }
  }

  /** Returns the number of its first second; negative until it is full. */
  int start() {
    return end - length;
  }

  /** Tells whether it is full, and holds exactly what belongs to its seconds. */
  boolean isExact() {
    return start() >= 0 && slot(start()).startsExactly && endsExactly;
  }

  /** Returns the sum of its seconds. */
  Sample sum() {
    Sample sum = new Sample().addCounts(openBlock);
    if (start() > 0 && start() % length != 0) {
      sum.addCounts(slot(start()).counts);
    }
    sum.values.add(values);
    return sum;
  }

  private Slot slot(int second) {
    return slots.get(second % length);
  }
}
