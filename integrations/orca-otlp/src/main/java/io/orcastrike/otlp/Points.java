package io.orcastrike.otlp;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.sdk.metrics.data.DoubleExemplarData;
import io.opentelemetry.sdk.metrics.data.DoublePointData;
import io.opentelemetry.sdk.metrics.data.ExponentialHistogramBuckets;
import io.opentelemetry.sdk.metrics.data.ExponentialHistogramPointData;
import io.opentelemetry.sdk.metrics.data.LongExemplarData;
import io.opentelemetry.sdk.metrics.data.LongPointData;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * The SDK's data points. Its instruments cannot take values that are already counted, and its
 * factories are missing in 1.49, which Spring Boot 3.5 chooses. Components are named after the
 * methods that they implement.
 */
final class Points {
  /** 128 buckets for each power of two, so each is 0.54% wide. */
  private static final int SCALE = 7;

  private Points() {}

  record Count(long getStartEpochNanos, long getEpochNanos, Attributes getAttributes, long getValue)
      implements LongPointData {
    @Override
    public List<LongExemplarData> getExemplars() {
      return List.of();
    }
  }

  record Value(
      long getStartEpochNanos, long getEpochNanos, Attributes getAttributes, double getValue)
      implements DoublePointData {
    @Override
    public List<DoubleExemplarData> getExemplars() {
      return List.of();
    }
  }

  record Buckets(int getScale, int getOffset, List<Long> getBucketCounts, long getTotalCount)
      implements ExponentialHistogramBuckets {
    static final Buckets NONE = new Buckets(SCALE, 0, List.of(), 0);

    /** Converts the counts of the positive values. */
    static Buckets of(SortedMap<Double, Long> values) {
      SortedMap<Double, Long> positive = values.tailMap(Double.MIN_VALUE);
      if (positive.isEmpty()) {
        return NONE;
      }
      int offset = index(positive.firstKey());
      List<Long> counts = new ArrayList<>();
      for (Map.Entry<Double, Long> value : positive.entrySet()) {
        int at = index(value.getKey()) - offset;
        while (counts.size() <= at) {
          counts.add(0L);
        }
        counts.set(at, counts.get(at) + value.getValue());
      }
      return new Buckets(SCALE, offset, counts, counts.stream().mapToLong(Long::longValue).sum());
    }

    /**
     * Returns i with base^i &lt; value &le; base^(i+1), as in OpenTelemetry's metrics data model.
     * The exponent is taken apart so that powers of two are exact.
     */
    private static int index(double value) {
      int exponent = Math.getExponent(value);
      double rest = Math.log(Math.scalb(value, -exponent)) / Math.log(2);
      return (exponent << SCALE) + (int) Math.ceil(Math.scalb(rest, SCALE)) - 1;
    }
  }

  record Histogram(
      long getStartEpochNanos,
      long getEpochNanos,
      Attributes getAttributes,
      Buckets getPositiveBuckets,
      long getCount,
      double getSum,
      double getMin,
      double getMax)
      implements ExponentialHistogramPointData {
    @Override
    public int getScale() {
      return SCALE;
    }

    @Override
    public long getZeroCount() {
      return getCount - getPositiveBuckets.getTotalCount();
    }

    @Override
    public boolean hasMin() {
      return true;
    }

    @Override
    public boolean hasMax() {
      return true;
    }

    @Override
    public ExponentialHistogramBuckets getNegativeBuckets() {
      return Buckets.NONE;
    }

    @Override
    public List<DoubleExemplarData> getExemplars() {
      return List.of();
    }
  }
}
