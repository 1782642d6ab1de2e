package io.orcastrike.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;
import org.junit.jupiter.api.Test;

class DistributionTest {

  @Test
  void mergesPartsExactly() {
    for (long seed = 0; seed < 80; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      int parts = 1 + random.nextInt(17);
      DistributionBuilder whole = new DistributionBuilder();
      List<DistributionBuilder> builders = new ArrayList<>();
      for (int i = 0; i < parts; i++) {
        builders.add(new DistributionBuilder());
      }
      for (int i = random.nextInt(2_000); i > 0; i--) {
        long value = value(random);
        whole.record(value);
        builders.get(random.nextInt(parts)).record(value);
      }
      DistributionBuilder added = new DistributionBuilder();
      Distribution plus = Distribution.EMPTY;
      DistributionBuilder ofBuilders = new DistributionBuilder();
      for (DistributionBuilder builder : builders) {
        Distribution sent = Distribution.decode(builder.build().encoded());
        added.add(sent);
        plus = sent.plus(plus);
        ofBuilders.add(builder);
      }

      for (Distribution sum : List.of(added.build(), plus, ofBuilders.build())) {
        assertThat(sum).as("seed %d", seed).isEqualTo(whole.build());
        assertThat(sum.encoded()).as("seed %d", seed).isEqualTo(whole.build().encoded());
      }
    }
  }

  @Test
  void countsValuesFromLimit() {
    for (int count : List.of(10, 1_000, 2_000)) {
      DistributionBuilder builder = new DistributionBuilder();
      for (int i = 1; i <= count; i++) {
        builder.record(i * 100_000L);
      }
      for (Distribution values : List.of(builder.build(), builder.build().packed())) {
        assertThat(values.countFrom(0)).isEqualTo(count);
        assertThat(values.countFrom(400_000)).isEqualTo(count - 3);
        assertThat(values.countFrom(450_000)).isEqualTo(count - 4);
        assertThat(values.countFrom(Long.MAX_VALUE)).isZero();
      }
    }
  }

  @Test
  void buildsIdenticalResultAfterBuilderHeldLargeValues() {
    DistributionBuilder used = new DistributionBuilder();
    used.record(Long.MAX_VALUE);
    used.clear();
    used.record(5);
    DistributionBuilder fresh = new DistributionBuilder();
    fresh.record(5);

    assertThat(used.build()).isEqualTo(fresh.build());
    assertThat(used.build().encoded()).isEqualTo(fresh.build().encoded());
  }

  @Test
  void isAccurateToThreeDigits() {
    SplittableRandom random = new SplittableRandom(4);
    long[] values = new long[10_000];
    DistributionBuilder builder = new DistributionBuilder();
    double sum = 0;
    for (int i = 0; i < values.length; i++) {
      values[i] = value(random);
      sum += values[i];
      builder.record(values[i]);
    }
    Arrays.sort(values);
    Distribution distribution = builder.build();

    assertThat(distribution.count()).isEqualTo(values.length);
    for (double percent : new double[] {0.01, 1, 50, 90, 95, 99, 99.9, 100}) {
      long exact = values[(int) Math.ceil(percent / 100 * values.length - 1e-6) - 1];
      assertThat((double) distribution.percentile(percent).orElseThrow())
          .isCloseTo(exact, within(exact * 0.001 + 1));
    }
    assertThat((double) distribution.max().orElseThrow())
        .isCloseTo(values[9_999], within(values[9_999] * 0.001));
    assertThat((double) distribution.min().orElseThrow())
        .isCloseTo(values[0], within(values[0] * 0.001 + 1));
    assertThat(distribution.mean().orElseThrow())
        .isCloseTo(sum / values.length, within(sum * 1e-7));
  }

  @Test
  void neverClampsValues() {
    DistributionBuilder builder = new DistributionBuilder();
    builder.record(Long.MAX_VALUE / 2);
    builder.record(-5);

    assertThat(builder.build().max().orElseThrow()).isEqualTo(Long.MAX_VALUE / 2);
    assertThat(builder.build().min().orElseThrow()).isZero();
    assertThat(Distribution.decode(builder.build().encoded())).isEqualTo(builder.build());
  }

  @Test
  void computesShareAtOrBelowValue() {
    DistributionBuilder builder = new DistributionBuilder();
    for (int value = 1; value <= 1_000; value++) {
      builder.record(value);
    }

    assertThat(builder.build().shareAtOrBelow(250).orElseThrow()).isCloseTo(0.25, within(1e-9));
    assertThat(builder.build().shareAtOrBelow(0).orElseThrow()).isZero();
    assertThat(builder.build().shareAtOrBelow(5_000).orElseThrow()).isEqualTo(1);
  }

  @Test
  void computesShareOfFewValuesAsAHistogramDoes() {
    DistributionBuilder few = new DistributionBuilder();
    DistributionBuilder histogram = new DistributionBuilder();
    for (long value : new long[] {0, 7, 7, 100_000, 100_030, 100_100}) {
      few.record(value);
      histogram.record(value, 1);
    }
    for (long limit :
        new long[] {0, 6, 7, 99_967, 99_968, 100_000, 100_095, 100_096, Long.MAX_VALUE}) {
      assertThat(few.build().shareAtOrBelow(limit).orElseThrow())
          .as("at or below %s", limit)
          .isCloseTo(histogram.build().shareAtOrBelow(limit).orElseThrow(), within(1e-9));
    }
  }

  @Test
  void hasAscendingBucketsThatSumToCount() {
    DistributionBuilder builder = new DistributionBuilder();
    SplittableRandom random = new SplittableRandom(8);
    for (int i = 0; i < 500; i++) {
      builder.record(value(random));
    }
    List<Distribution.Bucket> buckets = builder.build().buckets();

    assertThat(buckets.stream().mapToLong(Distribution.Bucket::count).sum()).isEqualTo(500);
    assertThat(buckets).extracting(Distribution.Bucket::upTo).isSorted();
  }

  @Test
  void hasNoValuesWhenEmpty() {
    Distribution empty = Distribution.EMPTY;

    assertThat(empty.isEmpty()).isTrue();
    assertThat(empty.percentile(99)).isEmpty();
    assertThat(empty.mean()).isEmpty();
    assertThat(empty.max()).isEmpty();
    assertThat(empty.min()).isEmpty();
    assertThat(empty.shareAtOrBelow(5)).isEmpty();
    assertThat(empty.sum()).isZero();
    assertThat(empty.buckets()).isEmpty();
    assertThat(Distribution.decode(empty.encoded())).isEqualTo(empty);
    assertThat(new DistributionBuilder().build()).isEqualTo(empty);
    assertThat(empty.plus(empty)).isEqualTo(empty);
  }

  @Test
  void isUnaffectedByLaterBuilderChanges() {
    DistributionBuilder builder = new DistributionBuilder();
    builder.record(1);
    Distribution before = builder.build();
    builder.record(1_000_000);
    builder.clear();

    assertThat(before.count()).isEqualTo(1);
    assertThat(before.max().orElseThrow()).isEqualTo(1);
  }

  @Test
  void keepsManyValuesWhenBuilderChangesLater() {
    Distribution part = many(7, 2_000).build();
    List<Consumer<DistributionBuilder>> changes =
        List.of(
            builder -> builder.record(Long.MAX_VALUE),
            builder -> builder.record(5, 3),
            builder -> builder.add(part),
            builder -> builder.add(many(5, 10)),
            builder -> builder.add(many(5, 2_000)),
            builder -> builder.subtract(part),
            DistributionBuilder::clear);
    for (Consumer<DistributionBuilder> first : changes) {
      for (Consumer<DistributionBuilder> second : changes) {
        DistributionBuilder builder = many(7, 5_000);
        DistributionBuilder neverBuilt = many(7, 5_000);
        for (Consumer<DistributionBuilder> change : List.of(first, second)) {
          builder.add(part);
          neverBuilt.add(part);
          Distribution before = builder.build();
          List<Distribution.Bucket> buckets = before.buckets();
          change.accept(builder);
          change.accept(neverBuilt);

          assertThat(before.buckets()).isEqualTo(buckets);
        }
        assertThat(builder.build()).isEqualTo(neverBuilt.build());
      }
    }
  }

  private static DistributionBuilder many(long value, int count) {
    DistributionBuilder builder = new DistributionBuilder();
    for (int i = 0; i < count; i++) {
      builder.record(value);
    }
    return builder;
  }

  @Test
  void hasTheBucketsThatHdrHistogramFinds() {
    for (long seed = 0; seed < 40; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      DistributionBuilder builder = new DistributionBuilder();
      Histogram reference = new Histogram(3);
      for (int i = random.nextInt(4); i >= 0; i--) {
        long value = new long[] {0, Long.MAX_VALUE, value(random)}[random.nextInt(3)];
        builder.record(value, 1_000 + i);
        reference.recordValueWithCount(value, 1_000 + i);
      }
      List<Distribution.Bucket> expected = new ArrayList<>();
      for (HistogramIterationValue each : reference.recordedValues()) {
        expected.add(
            new Distribution.Bucket(each.getValueIteratedTo(), each.getCountAtValueIteratedTo()));
      }

      assertThat(builder.build().buckets()).as("seed %d", seed).isEqualTo(expected);
      assertThat(builder.build().packed().buckets()).as("seed %d", seed).isEqualTo(expected);
    }
  }

  @Test
  void supportsConcurrentReads() throws Exception {
    DistributionBuilder builder = new DistributionBuilder();
    SplittableRandom random = new SplittableRandom(8);
    for (int i = 0; i < 5_000; i++) {
      builder.record(value(random));
    }
    Distribution distribution = builder.build();
    double mean = distribution.mean().orElseThrow();
    byte[] encoded = distribution.encoded();
    try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
      List<Future<?>> readers = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        readers.add(
            threads.submit(
                () -> {
                  for (int j = 0; j < 100; j++) {
                    assertThat(distribution.mean().orElseThrow()).isEqualTo(mean);
                    assertThat(distribution.encoded()).isEqualTo(encoded);
                    assertThat(distribution.buckets()).isNotEmpty();
                  }
                }));
      }
      for (Future<?> reader : readers) {
        reader.get();
      }
    }
  }

  private static long value(SplittableRandom random) {
    return random.nextLong(1L << (1 + random.nextInt(40)));
  }
}
