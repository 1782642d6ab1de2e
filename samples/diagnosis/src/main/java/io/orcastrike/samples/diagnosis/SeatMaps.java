package io.orcastrike.samples.diagnosis;

import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;

/** A cache of seat maps, and a search that makes a few megabytes of garbage. */
final class SeatMaps {
  private static final long HEADROOM = 22 << 20;

  private final Queue<List<Seat>> cache = new ConcurrentLinkedQueue<>();

  private record Seat(int row, int number) {}

  int findSeat(int id) {
    int[] free = IntStream.range(0, 10_000).toArray();
    for (int taken = 0; taken < 100; taken++) {
      free = Arrays.copyOfRange(free, 1, free.length);
    }
    return free[id % free.length];
  }

  /** Caches maps until the heap is almost full. */
  void fillHeap() {
    Runtime jvm = Runtime.getRuntime();
    for (int pass = 0; pass < 2; pass++) { // the second replaces the garbage of the first
      System.gc();
      while (jvm.maxMemory() - jvm.totalMemory() + jvm.freeMemory() > HEADROOM) {
        cache.add(IntStream.range(0, 1000).mapToObj(i -> new Seat(i / 40, i % 40)).toList());
      }
    }
  }

  void clear() {
    cache.clear();
  }
}
