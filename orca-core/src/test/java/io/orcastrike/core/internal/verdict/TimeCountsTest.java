package io.orcastrike.core.internal.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.data.Percentage.withPercentage;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TimeCountsTest {
  @Test
  void agreesWithTheSortedTimesToWithinTwoPercent() {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      long[] micros =
          random.doubles(1 + seed, 0, 12).mapToLong(it -> (long) Math.pow(10, it)).toArray();
      TimeCounts all = new TimeCounts();
      TimeCounts some = new TimeCounts();
      for (long each : micros) {
        (random.nextBoolean() ? all : some).add(each, 7);
      }
      all.add(some);

      long[] sorted = LongStream.of(micros).sorted().toArray();
      for (int percent : new int[] {10, 50, 90, 100}) {
        long exact =
            Math.max(
                TimeCounts.FLOOR_MICROS, sorted[Math.ceilDiv(percent * sorted.length, 100) - 1]);
        assertThat(all.percentile(percent)).as("seed %s", seed).isBetween(exact * 98 / 100, exact);
      }
      assertThat(all.count()).isEqualTo(7L * micros.length);
    }
  }

  @Test
  void needsNoMoreMemoryForASlowCallThanForAFastOne() {
    bytesFor(50_000); // loads the classes

    assertThat(bytesFor(3_600_000_000L)).isLessThanOrEqualTo(bytesFor(50_000));
  }

  @Test
  void keepsWidelySpreadTimesAccurateInFewBuckets() {
    for (int seed = 0; seed < 50; seed++) {
      long[] micros = new Random(seed).longs(2_000, 5_000_000, 30_000_000).toArray();
      TimeCounts counts = new TimeCounts();
      for (long each : micros) {
        counts.add(each, 1);
        counts.compact();
      }

      Arrays.sort(micros);
      assertThat(counts.percentile(10)).isCloseTo(micros[199], withPercentage(8));
      assertThat(counts.percentile(90)).isCloseTo(micros[1_799], withPercentage(8));
      assertThat(IntStream.rangeClosed(1, 100).mapToLong(counts::percentile).distinct())
          .hasSizeLessThanOrEqualTo(24);
    }
  }

  private static long bytesFor(long micros) {
    ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    TimeCounts counts = new TimeCounts();
    long before = threads.getCurrentThreadAllocatedBytes();
    counts.add(micros, 1);
    return threads.getCurrentThreadAllocatedBytes() - before;
  }
}
