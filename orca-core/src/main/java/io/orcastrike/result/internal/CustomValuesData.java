package io.orcastrike.result.internal;

import com.fasterxml.jackson.annotation.JsonValue;
import io.orcastrike.result.CustomValues;
import io.orcastrike.result.Distribution;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The implementation of {@link CustomValues}. A histogram holds only whole numbers, so it holds the
 * values multiplied by {@link #SCALE}.
 */
public record CustomValuesData(boolean isShare, Distribution scaled) implements CustomValues {
  /** A power of two, so that each whole number up to 2,047 begins a bucket of its own. */
  public static final double SCALE = 1 << 20;

  /** The largest value. A histogram holds up to half of the largest long. */
  public static final double MAX_VALUE = 4e12;

  /** How many leading bits of a value its bucket tells, for three decimal digits. */
  private static final int BITS = 11;

  /** Returns what a histogram holds for a value. */
  public static long scale(double value) {
    return (long) (value * SCALE);
  }

  /**
   * Returns the value for what a histogram holds: the number with the fewest digits in that bucket.
   * So 3 and 0.42 come back as they were recorded, and a limit of exactly that value is met.
   */
  public static double value(long scaled) {
    long width = 1L << Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(scaled) - BITS);
    long lowest = scaled - scaled % width;
    BigDecimal from = new BigDecimal(lowest / SCALE);
    double to = ((double) lowest + (double) width) / SCALE;
    // A bucket is at least 1/2,048 of its value wide, so five digits always fit.
    return IntStream.rangeClosed(1, 5)
        .mapToDouble(
            digits -> from.round(new MathContext(digits, RoundingMode.CEILING)).doubleValue())
        .filter(candidate -> candidate < to)
        .findFirst()
        .orElseThrow();
  }

  @Override
  public long count() {
    return scaled.count();
  }

  @Override
  public double sum() {
    return scaled.buckets().stream().mapToDouble(each -> value(each.upTo()) * each.count()).sum();
  }

  @Override
  public OptionalDouble percentile(double percent) {
    return scaled.percentile(percent).stream().mapToDouble(CustomValuesData::value).findAny();
  }

  @Override
  public OptionalDouble min() {
    return scaled.min().stream().mapToDouble(CustomValuesData::value).findAny();
  }

  /** Returns what a JSON mapper writes, in the author's unit. An unknown figure is null. */
  @JsonValue
  public Map<String, @Nullable Object> figures() {
    Map<String, @Nullable Object> figures = new LinkedHashMap<>();
    figures.put("isShare", isShare);
    figures.put("count", count());
    figures.put("sum", sum());
    figures.put("mean", orNull(mean()));
    figures.put("min", orNull(min()));
    figures.put("p50", orNull(percentile(50)));
    figures.put("p90", orNull(percentile(90)));
    figures.put("p95", orNull(percentile(95)));
    figures.put("p99", orNull(percentile(99)));
    figures.put("p999", orNull(percentile(99.9)));
    figures.put("max", orNull(max()));
    return figures;
  }

  private static @Nullable Double orNull(OptionalDouble figure) {
    return figure.isPresent() ? figure.getAsDouble() : null;
  }
}
