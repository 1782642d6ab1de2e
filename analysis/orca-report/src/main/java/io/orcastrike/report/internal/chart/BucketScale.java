package io.orcastrike.report.internal.chart;

/**
 * A scale of numbered buckets whose width grows with their values. It is a coarser form of the
 * scale that distributions use, so each of their buckets fits in one of these. scripts/histogram.js
 * uses the same scale.
 *
 * @param bits log2 of the number of buckets per doubling
 */
public record BucketScale(int bits) {
  /** Buckets at most 1.6% wide, so their midpoint is accurate to 0.8%. */
  public static final BucketScale FINE = new BucketScale(6);

  /** Buckets at most 12.5% wide, for display. */
  static final BucketScale COARSE = new BucketScale(3);

  /** Returns the bucket that holds a value. */
  public int index(long value) {
    int shift = Math.max(0, 63 - bits - Long.numberOfLeadingZeros(value | 1));
    return (shift << bits) + (int) (value >> shift);
  }

  /** Returns the smallest value that a bucket holds. */
  public long lower(int index) {
    int shift = Math.max(0, (index >> bits) - 1);
    return (long) (index - (shift << bits)) << shift;
  }

  /** Returns the smallest value that the next bucket holds. */
  public long upper(int index) {
    return lower(index + 1);
  }
}
