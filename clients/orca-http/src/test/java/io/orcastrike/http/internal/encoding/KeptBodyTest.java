package io.orcastrike.http.internal.encoding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The size at the end of a gzip body is only that of its last member, and may be false. */
class KeptBodyTest {
  @ParameterizedTest
  @CsvSource({"0, 0", "5000, 0", "0, 5000", "10, 5000", "5000, 10", "5000, 5000"})
  void decodesSeveralMembers(int first, int second) throws IOException {
    byte[] text = text(first + second);
    byte[] received =
        joined(
            gzip(Arrays.copyOf(text, first)), gzip(Arrays.copyOfRange(text, first, text.length)));

    assertThat(decoded(received, text.length)).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 0, 4_999, 5_001, Integer.MAX_VALUE})
  void ignoresASizeInBytesAfterTheBody(int stated) throws IOException {
    byte[] text = text(5_000);
    byte[] size = ByteBuffer.allocate(4).order(ByteOrder.LITTLE_ENDIAN).putInt(stated).array();

    assertThat(decoded(joined(gzip(text), size), 10_000)).isEqualTo(text);
  }

  @Test
  void appliesTheLimitToTheDecodedBody() throws IOException {
    byte[] received = gzip(text(5_000));

    assertThat(decoded(received, 5_000)).isEqualTo(text(5_000));
    assertThatIOException()
        .isThrownBy(() -> decoded(received, 4_999))
        .withMessageContaining("exceeds 4,999 bytes");
    assertThatIOException()
        .isThrownBy(() -> decoded(joined(received, received), 5_000))
        .withMessageContaining("exceeds 5,000 bytes");
  }

  @Test
  void rejectsAWrongChecksum() throws IOException {
    byte[] received = gzip(text(5_000));
    received[received.length - 5] ^= 1;

    assertThatIOException().isThrownBy(() -> decoded(received, 10_000));
  }

  private static byte[] decoded(byte[] received, long maxBytes) throws IOException {
    return new KeptBody(received, "gzip", maxBytes, "GET /").bytes();
  }

  private static byte[] text(int length) {
    byte[] text = new byte[length];
    new Random(length).nextBytes(text);
    return text;
  }

  private static byte[] gzip(byte[] text) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
      out.write(text);
    }
    return bytes.toByteArray();
  }

  private static byte[] joined(byte[] first, byte[] second) {
    return ByteBuffer.allocate(first.length + second.length).put(first).put(second).array();
  }
}
