package io.orcastrike.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.orcastrike.core.RandomCases;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class DistributionCodecTest {
  private static final int COOKIE = 0x1c849313;

  @Test
  void returnsACopyOfItsEncoding() {
    for (Distribution distribution : List.of(random(1), random(1).packed())) {
      Arrays.fill(distribution.encoded(), (byte) 0);
      assertThat(Distribution.decode(distribution.encoded())).isEqualTo(random(1));
    }
  }

  @Test
  void roundTripsDistributions() {
    for (long seed = 0; seed < 300; seed++) {
      Distribution distribution = random(seed);
      assertThat(Distribution.decode(distribution.encoded())).isEqualTo(distribution);
    }
  }

  @Test
  void shortListsAnswerLikeHdrHistogram() {
    Random random = new Random(1);
    for (int count = 1;
        count <= Distribution.FEW + 2;
        count += count < 70 || count > 1_000 ? 1 : 19) {
      Histogram expected = DistributionBuilder.histogram();
      DistributionBuilder even = new DistributionBuilder();
      DistributionBuilder odd = new DistributionBuilder();
      for (int i = 0; i < count; i++) {
        long value = random.nextLong(1L << random.nextInt(40));
        expected.recordValue(value);
        (i % 2 == 0 ? even : odd).record(value);
      }
      List<Distribution.Bucket> buckets = new Distribution(expected).buckets();
      double mean = expected.getMean();
      Distribution sum = even.build().plus(odd.build());
      for (Distribution actual :
          List.of(sum, Distribution.decode(sum.encoded()), even.add(odd).build())) {
        assertThat(actual.encoded()).isEqualTo(DistributionCodec.encode(expected));
        assertThat(actual.histogram()).isEqualTo(expected);
        assertThat(actual.buckets()).isEqualTo(buckets);
        assertThat(actual.mean()).hasValue(mean);
        assertThat(actual.max().orElse(0)).isEqualTo(expected.getMaxValue());
        assertThat(actual.unpackedBytes()).isEqualTo(new Distribution(expected).unpackedBytes());
        for (double percent : new double[] {0.001, 10, 25, 50, 90, 99.9, 100}) {
          assertThat(actual.percentile(percent).orElse(0))
              .isEqualTo(expected.getValueAtPercentile(percent));
        }
      }
    }
  }

  @Test
  void codesListsLikeHdrHistogramAroundEveryPowerOfTwo() {
    for (int bits = 1; bits < Long.SIZE; bits++) {
      long power = 1L << (bits - 1);
      for (long value : new long[] {power - 1, power, power + 1, power - 1 + power}) {
        for (int times : new int[] {1, 64, Distribution.FEW}) {
          Histogram expected = DistributionBuilder.histogram();
          expected.recordValueWithCount(value, times);
          long[] values = new long[times];
          Arrays.fill(values, value);
          byte[] encoded = DistributionCodec.encode(expected);

          assertThat(DistributionCodec.encode(values)).isEqualTo(encoded);
          assertThat(Distribution.decode(encoded).few())
              .hasSize(times)
              .startsWith(expected.getMaxValue())
              .endsWith(expected.getMaxValue());
          assertThat(DistributionCodec.footprint(value))
              .isEqualTo(expected.getEstimatedFootprintInBytes());
        }
      }
    }
  }

  @Test
  void packsLongLists() {
    Distribution list = new Distribution(new long[Distribution.FEW], 0);

    assertThat(list.packed()).isEqualTo(list);
    assertThat(list.packed().few()).isNull();
  }

  @Test
  void writesHdrHistogramFormat() throws Exception {
    byte[] encoded = random(1).encoded();

    assertThat(
            Histogram.decodeFromCompressedByteBuffer(ByteBuffer.wrap(encoded), 0).getTotalCount())
        .isEqualTo(random(1).count());
  }

  @Test
  void readsHdrHistogramFormat() {
    Histogram histogram = new Histogram(3);
    histogram.recordValue(77);
    histogram.recordValueWithCount(1_000_000, 5);
    ByteBuffer buffer = ByteBuffer.allocate(histogram.getNeededByteBufferCapacity());
    int length = histogram.encodeIntoCompressedByteBuffer(buffer, Deflater.DEFAULT_COMPRESSION);

    Distribution read = Distribution.decode(Arrays.copyOf(buffer.array(), length));
    assertThat(read.count()).isEqualTo(6);
    assertThat(read.min().orElseThrow()).isEqualTo(77);
  }

  @Test
  void keepsItsOwnCopyOfDecodedBytes() {
    byte[] bytes = counts(2);
    Distribution decoded = Distribution.decode(bytes);
    Arrays.fill(bytes, (byte) 0);

    // Compressing it again would change the highest value in the header.
    assertThat(decoded.encoded()).isEqualTo(counts(2));
  }

  @Test
  void rejectsInvalidHeader() {
    refuses(compressed(header(0x1c849303, 1, 0, 3, 1, 1_000, 1.0), 2), "not in V2 format");
    refuses(
        compressed(header(COOKIE, 7, 0, 3, 1, 1_000, 1.0), 2),
        "payload length mismatch, declared: 7");
    refuses(compressed(header(COOKIE, 1, 1, 3, 1, 1_000, 1.0), 2), "offset must be 0, was 1");
    refuses(compressed(header(COOKIE, 1, 0, 5, 1, 1_000, 1.0), 2), "3 digits, was 5");
    refuses(compressed(header(COOKIE, 1, 0, 3, 1L << 50, 1L << 60, 1.0), 2), "unit must be 1, was");
    refuses(compressed(header(COOKIE, 1, 0, 3, 1, 1, 1.0), 2), "highest value must be >= 2, was 1");
    refuses(compressed(header(COOKIE, 1, 0, 3, 1, -1, 1.0), 2), "must be >= 2, was -1");
    refuses(compressed(header(COOKIE, 1, 0, 3, 1, 1_000, 0.5), 2), "ratio must be 1, was 0.5");
    refuses(compressed(header(COOKIE, 1, 0, 3, 1, 1_000, Double.NaN), 2), "ratio must be 1");
    refuses(compressed(new byte[39]), "too short: 39");
  }

  @Test
  void rejectsInvalidEnvelope() {
    refuses(new byte[0], "header is missing, length: 0");
    refuses(new byte[8], "header is missing, length: 8");
    refuses(new byte[100], "not in compressed V2 format, cookie: 0");
    byte[] valid = random(3).encoded();
    refuses(Arrays.copyOf(valid, valid.length - 1), "length mismatch");
    refuses(Arrays.copyOf(valid, valid.length + 1), "length mismatch");
    refuses(enveloped(new byte[] {1, 2, 3, 4}), "cannot decompress");
    refuses(enveloped(deflated(new byte[20_000_000])), "too large, bytes read");
    byte[] cut = deflated(header(COOKIE, 0, 0, 3, 1, 1_000, 1.0));
    refuses(enveloped(Arrays.copyOf(cut, cut.length - 6)), "truncated");
    refuses(enveloped(Arrays.copyOf(cut, cut.length + 3)), "trailing bytes: 3");
    refuses(new byte[150_000_000], "too large, length: 150000000");
  }

  @Test
  void rejectsImpossibleCounts() {
    // Nine bytes of ones are the most negative count: minus it is itself.
    refuses(counts(-1, -1, -1, -1, -1, -1, -1, -1, -1), "too many zeros");
    refuses(counts(-2, -1, -1, -1, -1, -1, -1, -1, -1), "too many values");
    refuses(counts(-1, -1, -1, -1, 127), "too many zeros");
    refuses(counts(-1), "malformed distribution");
    byte[] many = new byte[9 * 2_000];
    for (int i = 0; i < many.length; i++) {
      many[i] = (byte) (i % 9 == 0 ? 0x80 : i % 9 == 7 ? 0x88 : i % 9 == 8 ? 0 : 0x80);
    }
    refuses(counts(many), "too many values");
  }

  @Test
  void rejectsCountsBeyondHighestValue() {
    byte[] counts = new byte[5_000];
    Arrays.fill(counts, (byte) 2);

    refuses(counts(counts), "malformed distribution");
  }

  @Test
  void rejectsSingleValueJustBeyondCapacity() {
    // 2,047 or 2,048 zeros, and then a count of 1.
    assertThat(Distribution.decode(counts(0xfd, 0x1f, 2)).max().orElseThrow()).isEqualTo(2_047);
    refuses(counts(0xff, 0x1f, 2), "too many counts: 2049");
  }

  @Test
  void usesBoundedMemoryForMaxValue() {
    byte[] hostile = compressed(header(COOKIE, 1, 0, 3, 1, Long.MAX_VALUE, 1.0), 2);

    assertThat(Distribution.decode(hostile).count()).isEqualTo(1);
    assertThat(Distribution.decode(hostile).unpackedBytes()).isBetween(400_000, 500_000);
  }

  @Test
  void doesNotKeepPaddedBytes() {
    // One value, and then 1,999 empty counts, one by one.
    byte[] plain = Arrays.copyOf(header(COOKIE, 2_000, 0, 3, 1, 1_000, 1.0), 2_040);
    plain[40] = 2;
    Deflater stored = new Deflater(Deflater.NO_COMPRESSION);
    stored.setInput(plain);
    stored.finish();
    byte[] padded = new byte[3_000];
    padded = Arrays.copyOf(padded, stored.deflate(padded));
    stored.end();

    assertThat(Distribution.decode(enveloped(padded)).encoded()).hasSizeLessThan(100);
  }

  @Test
  void handlesFlippedBitsWithoutUnexpectedExceptions() {
    for (long seed = 0; seed < 2_000; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      byte[] valid = random(seed % 50).encoded();
      flip(valid, random, 8);
      decodeOrRefuse(valid);
    }
  }

  @Test
  void handlesArbitraryPayloadWithoutUnexpectedExceptions() {
    int read = 0;
    int cases = RandomCases.times(500);
    for (long seed = 0; seed < cases; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      Histogram histogram = histogram(seed % 50);
      ByteBuffer valid = ByteBuffer.allocate(histogram.getNeededByteBufferCapacity());
      int length = histogram.encodeIntoByteBuffer(valid);
      byte[] plain = Arrays.copyOf(valid.array(), length);
      flip(plain, random, seed % 2 == 0 ? 0 : 40);
      read += decodeOrRefuse(compressed(plain)) ? 1 : 0;
    }
    // Many flips only change a count, which is then another distribution.
    assertThat(read).isBetween(cases / 20, cases * 19 / 20);
  }

  @Test
  void handlesTruncationWithoutUnexpectedExceptions() {
    byte[] valid = random(7).encoded();
    for (int length = 0; length < valid.length; length++) {
      decodeOrRefuse(Arrays.copyOf(valid, length));
    }
  }

  /** Decodes the bytes and uses the result, unless they are rejected. */
  private static boolean decodeOrRefuse(byte[] bytes) {
    Distribution read;
    try {
      read = Distribution.decode(bytes);
    } catch (IllegalArgumentException e) {
      assertThat(e).hasMessageContaining("distribution");
      return false;
    }
    assertThat(read.histogram()).isEqualTo(DistributionCodec.unpack(bytes));
    assertThat(read.count()).isBetween(0L, 1L << 53);
    assertThat(read.percentile(99).orElse(0)).isLessThanOrEqualTo(read.max().orElse(0));
    assertThat(read.plus(random(1)).count()).isEqualTo(read.count() + random(1).count());
    assertThat(Distribution.decode(read.encoded())).isEqualTo(read);
    return true;
  }

  private static void flip(byte[] bytes, SplittableRandom random, int from) {
    for (int i = 1 + random.nextInt(3); i > 0; i--) {
      bytes[from + random.nextInt(bytes.length - from)] ^= (byte) (1 << random.nextInt(8));
    }
  }

  private static void refuses(byte[] bytes, String reason) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Distribution.decode(bytes))
        .withMessageContaining(reason);
  }

  private static byte[] counts(int... bytes) {
    byte[] counts = new byte[bytes.length];
    for (int i = 0; i < bytes.length; i++) {
      counts[i] = (byte) bytes[i];
    }
    return counts(counts);
  }

  private static byte[] counts(byte[] counts) {
    byte[] header = header(COOKIE, counts.length, 0, 3, 1, 1_000, 1.0);
    byte[] plain = Arrays.copyOf(header, header.length + counts.length);
    System.arraycopy(counts, 0, plain, header.length, counts.length);
    return compressed(plain);
  }

  private static byte[] header(
      int cookie, int payload, int offset, int digits, long lowest, long highest, double ratio) {
    return ByteBuffer.allocate(40)
        .putInt(cookie)
        .putInt(payload)
        .putInt(offset)
        .putInt(digits)
        .putLong(lowest)
        .putLong(highest)
        .putDouble(ratio)
        .array();
  }

  private static byte[] compressed(byte[] header, int count) {
    byte[] plain = Arrays.copyOf(header, header.length + 1);
    plain[header.length] = (byte) count;
    return compressed(plain);
  }

  private static byte[] compressed(byte[] plain) {
    return enveloped(deflated(plain));
  }

  private static byte[] deflated(byte[] plain) {
    try {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      try (DeflaterOutputStream deflating = new DeflaterOutputStream(out)) {
        deflating.write(plain);
      }
      return out.toByteArray();
    } catch (java.io.IOException e) {
      throw new AssertionError(e);
    }
  }

  private static byte[] enveloped(byte[] deflated) {
    return ByteBuffer.allocate(8 + deflated.length)
        .putInt(0x1c849314)
        .putInt(deflated.length)
        .put(deflated)
        .array();
  }

  private static Histogram histogram(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    Histogram histogram = DistributionBuilder.histogram();
    for (int i = 1 + random.nextInt(30); i > 0; i--) {
      histogram.recordValue(random.nextLong(1L << (1 + random.nextInt(30))));
    }
    return histogram;
  }

  private static Distribution random(long seed) {
    return new Distribution(histogram(seed));
  }
}
