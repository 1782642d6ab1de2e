package io.orcastrike.http.internal.exchange;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.orcastrike.http.internal.wire.RequestBody;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/** The body of a request. */
public sealed interface CallBody extends RequestBody {
  @Override
  default boolean isRepeatable() {
    return true;
  }

  /** Tells whether it contains an ASCII text, or cannot be searched for it. */
  default boolean mayContain(String text) {
    return true;
  }

  /** Bytes in memory, which the test may have given as text. */
  @SuppressWarnings("ArrayRecordComponent") // never compared; a copy costs time
  record Bytes(byte[] content, boolean isText) implements CallBody {
    public Bytes(byte[] content) {
      this(content, false);
    }

    @Override
    public OptionalLong length() {
      return OptionalLong.of(content.length);
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
      out.write(content);
    }

    @Override
    public boolean mayContain(String text) {
      return new String(content, US_ASCII).contains(text);
    }
  }

  /** Opens a file. */
  interface Source {
    InputStream open() throws IOException;
  }

  /** A file that is read as it is sent, with the size that it had when it was found. */
  record File(Path file, long size, Source source) implements CallBody {
    @Override
    public OptionalLong length() {
      return OptionalLong.of(size);
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
      byte[] buffer = new byte[(int) Math.min(64 * 1024, Math.max(1, size))];
      try (InputStream in = source.open()) {
        for (long left = size; left > 0; ) {
          int count = in.read(buffer, 0, (int) Math.min(buffer.length, left));
          if (count < 0) {
            throw new IOException(
                String.format(
                    Locale.ROOT, "file shrank by %,d bytes while being sent (%s)", left, file));
          }
          out.write(buffer, 0, count);
          left -= count;
        }
      }
    }
  }

  /** Writes a body. */
  interface Writer {
    void writeTo(OutputStream out) throws IOException;
  }

  /** A streamed body of unknown length, which can be written only once. */
  record Streamed(Writer writer) implements CallBody {
    @Override
    public OptionalLong length() {
      return OptionalLong.empty();
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
      writer.writeTo(out);
    }

    @Override
    public boolean isRepeatable() {
      return false;
    }
  }

  /** A form (RFC 7578), as the contents of its parts and the text between them. */
  record Multipart(List<CallBody> pieces) implements CallBody {

    @Override
    public OptionalLong length() {
      return OptionalLong.of(pieces.stream().mapToLong(each -> each.length().orElseThrow()).sum());
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
      for (CallBody piece : pieces) {
        piece.writeTo(out);
      }
    }

    @Override
    public boolean mayContain(String text) {
      return pieces.stream().anyMatch(each -> each.mayContain(text));
    }
  }
}
