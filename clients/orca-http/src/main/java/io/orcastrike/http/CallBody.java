package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.orcastrike.http.internal.wire.RequestBody;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/** The body of a request. */
sealed interface CallBody extends RequestBody {
  @Override
  default boolean isRepeatable() {
    return true;
  }

  /** Tells whether it contains an ASCII text, or cannot be searched for it. */
  default boolean mayContain(String text) {
    return true;
  }

  /** Bytes in memory. */
  @SuppressWarnings("ArrayRecordComponent") // never compared; a copy costs time
  record Bytes(byte[] content) implements CallBody {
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

  /** A file on disk, with its size at the time the call was built. */
  record File(Path file, long size) implements CallBody {
    /**
     * Creates a body from a file.
     *
     * @throws IllegalArgumentException if it cannot be read
     */
    static File of(Path file) {
      try {
        if (Files.isRegularFile(file) && Files.isReadable(file)) {
          return new File(file, Files.size(file));
        }
      } catch (IOException e) {
        // thrown below
      }
      throw new IllegalArgumentException("cannot read request body file: " + file);
    }

    @Override
    public OptionalLong length() {
      return OptionalLong.of(size);
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
      byte[] buffer = new byte[(int) Math.min(64 * 1024, Math.max(1, size))];
      try (InputStream in = Files.newInputStream(file)) {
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

  /** A streamed body of unknown length, which can be written only once. */
  record Streamed(BodyWriter writer) implements CallBody {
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

  /** The parts of a form (RFC 7578). */
  record Multipart(String boundary, List<Part> parts) implements CallBody {
    private static final byte[] LINE_END = "\r\n".getBytes(US_ASCII);

    @Override
    public OptionalLong length() {
      long length = end().length;
      for (Part part : parts) {
        length += part.head(boundary).length + LINE_END.length;
        length += part.content().length().orElseThrow();
      }
      return OptionalLong.of(length);
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
      for (Part part : parts) {
        out.write(part.head(boundary));
        part.content().writeTo(out);
        out.write(LINE_END);
      }
      out.write(end());
    }

    @Override
    public boolean mayContain(String text) {
      return parts.stream()
          .anyMatch(
              part ->
                  new Bytes(part.head(boundary)).mayContain(text)
                      || part.content().mayContain(text));
    }

    private byte[] end() {
      return ("--" + boundary + "--\r\n").getBytes(US_ASCII);
    }
  }
}
