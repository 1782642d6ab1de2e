package io.orcastrike.grpc;

import static io.grpc.Metadata.ASCII_STRING_MARSHALLER;
import static io.grpc.Metadata.BINARY_BYTE_MARSHALLER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.joining;

import io.grpc.Metadata;
import io.orcastrike.api.internal.ControlCharacters;
import io.orcastrike.api.internal.Tokens;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;

/**
 * Formats the trailers of a call. The channel limits their size, to 8 KiB by default.
 *
 * <p>The details of a status are read from the <a
 * href="https://protobuf.dev/programming-guides/encoding/">wire format</a>, since a test may have
 * neither their types nor the protobuf library.
 */
final class Trailers {
  private static final Metadata.Key<byte[]> STATUS =
      Metadata.Key.of("grpc-status-details-bin", BINARY_BYTE_MARSHALLER);

  /** The number of the field {@code details} in {@code google.rpc.Status}. */
  private static final int DETAILS = 3;

  private static final int MAX_DEPTH = 8;

  /** A field that holds a string, bytes or a message. */
  private record Field(long number, ByteBuffer value) {}

  private Trailers() {}

  /**
   * Returns a line for each trailer, without the values of credentials. The engine masks the rest.
   */
  static String text(Metadata trailers) {
    return textWithout(trailers, Set.of());
  }

  /** Returns the lines of {@link #text} that add something to a status and its details. */
  static String notable(Metadata trailers) {
    return textWithout(trailers, Set.of("content-type", "content-length", "date", STATUS.name()));
  }

  private static String textWithout(Metadata trailers, Set<String> omitted) {
    StringJoiner lines = new StringJoiner("\n");
    for (String name : new TreeSet<>(trailers.keys())) {
      if (!omitted.contains(name)) {
        lines.add(name + ": " + value(trailers, name));
      }
    }
    return lines.toString();
  }

  private static String value(Metadata trailers, String name) {
    if (Tokens.isName(name)) {
      return Tokens.MASK;
    }
    if (name.endsWith(Metadata.BINARY_HEADER_SUFFIX)) {
      return name.equals(STATUS.name()) ? details(trailers) : "(binary data)";
    }
    try {
      Iterable<String> values = trailers.getAll(Metadata.Key.of(name, ASCII_STRING_MARSHALLER));
      return String.join(", ", requireNonNullElse(values, List.<String>of()));
    } catch (IllegalArgumentException _) { // HTTP/2 allows more names than gRPC
      return "(invalid name)";
    }
  }

  /**
   * Returns the type and the strings of each detail of the status, such as {@code BadRequest zip
   * needs five digits}; empty if it has none.
   */
  static String details(Metadata trailers) {
    return fields(ByteBuffer.wrap(requireNonNullElse(trailers.get(STATUS), new byte[0]))).stream()
        .filter(field -> field.number() == DETAILS)
        .map(any -> strings(any.value(), MAX_DEPTH).replaceFirst("^\\S*[./]", ""))
        .collect(joining("; "));
  }

  /** Only a schema tells a string from a message, but nearly all messages have control bytes. */
  private static String strings(ByteBuffer value, int depth) {
    String text = UTF_8.decode(value.duplicate()).toString();
    if (isPrintable(text)) {
      return text;
    }
    List<Field> fields = depth == 0 ? List.of() : fields(value);
    if (fields.isEmpty()) {
      return isPrintable(text.replaceAll("\\s", "")) ? text : "";
    }
    return fields.stream()
        .map(field -> strings(field.value(), depth - 1))
        .filter(each -> !each.isEmpty())
        .collect(joining(" "));
  }

  private static boolean isPrintable(String text) {
    return text.codePoints().noneMatch(c -> ControlCharacters.includes(c) || c == 0xfffd);
  }

  /** Returns the fields of a message except its numbers; none if it is malformed. */
  private static List<Field> fields(ByteBuffer message) {
    List<Field> fields = new ArrayList<>();
    try {
      while (message.hasRemaining()) {
        long tag = varint(message);
        switch ((int) (tag & 7)) {
          case 0 -> varint(message);
          case 1 -> take(message, Long.BYTES);
          case 2 -> fields.add(new Field(tag >>> 3, take(message, (int) varint(message))));
          case 5 -> take(message, Integer.BYTES);
          default -> {
            return List.of();
          }
        }
      }
      return List.copyOf(fields);
    } catch (BufferUnderflowException | IndexOutOfBoundsException _) {
      return List.of();
    }
  }

  private static ByteBuffer take(ByteBuffer in, int length) {
    ByteBuffer part = in.slice(in.position(), length);
    in.position(in.position() + length);
    return part;
  }

  private static long varint(ByteBuffer in) {
    long value = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = in.get();
      value |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return value;
      }
    }
  }
}
