package io.orcastrike.http.internal.encoding;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.orcastrike.http.internal.wire.Origin;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Builds the request line and headers. */
public final class RequestHead {
  private final StringBuilder lines = new StringBuilder(256);

  public RequestHead(String method, String target) {
    lines.append(method).append(' ').append(target).append(" HTTP/1.1\r\n");
  }

  /** Formats headers as lines. */
  public static String lines(List<HeaderField> fields) {
    StringBuilder lines = new StringBuilder();
    fields.forEach(field -> append(lines, field));
    return lines.toString();
  }

  public RequestHead host(Origin origin) {
    lines.append("Host: ").append(origin.authority()).append("\r\n");
    return this;
  }

  /** Adds preformatted lines. */
  public RequestHead lines(String made) {
    lines.append(made);
    return this;
  }

  public RequestHead field(HeaderField field) {
    append(lines, field);
    return this;
  }

  public RequestHead cookies(@Nullable String cookies) {
    if (cookies != null) {
      lines.append("Cookie: ").append(cookies).append("\r\n");
    }
    return this;
  }

  public RequestHead trace(@Nullable Traceparent trace) {
    if (trace != null) {
      lines.append(Traceparent.NAME).append(": ").append(trace.value()).append("\r\n");
    }
    return this;
  }

  /** Adds the header for the body's length or for chunked encoding. */
  public RequestHead framing(OptionalLong length) {
    if (length.isPresent()) {
      lines.append("Content-Length: ").append(length.getAsLong()).append("\r\n");
    } else {
      lines.append("Transfer-Encoding: chunked\r\n");
    }
    return this;
  }

  public byte[] bytes() {
    return lines.append("\r\n").toString().getBytes(ISO_8859_1);
  }

  private static void append(StringBuilder lines, HeaderField field) {
    lines.append(field.name()).append(": ").append(field.value()).append("\r\n");
  }
}
