package io.orcastrike.http.internal.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A request, which each protocol encodes in its own way.
 *
 * <p>Safe for use by many threads only if its body is.
 */
public final class WireRequest {
  private final String method;
  private final String target;
  private final List<String> fields;
  private final @Nullable RequestBody body;
  private final boolean isUpgrade;
  private final @Nullable Retry retry;

  /** Encoded on first use, and kept for requests that are sent again and again. */
  private volatile byte @Nullable [] head;

  /**
   * Creates a request.
   *
   * @param target the path and query
   * @param fields header names, each followed by its value; with {@code Host}, and with {@code
   *     Content-Length} or {@code Transfer-Encoding} if there is a body; not copied
   * @param body null if there is none
   */
  public WireRequest(
      String method, String target, List<String> fields, @Nullable RequestBody body) {
    this(method, target, fields, body, false, null);
  }

  private WireRequest(
      String method,
      String target,
      List<String> fields,
      @Nullable RequestBody body,
      boolean isUpgrade,
      @Nullable Retry retry) {
    this.retry = retry;
    this.isUpgrade = isUpgrade;
    this.method = method;
    this.target = target;
    this.fields = fields;
    this.body = body;
  }

  /** Returns this request with the headers that ask for another protocol. */
  public WireRequest upgrading(List<String> upgradeFields) {
    List<String> all = new ArrayList<>();
    for (int i = 0; i < fields.size(); i += 2) {
      String name = fields.get(i);
      if (!name.equalsIgnoreCase("Connection") && values(upgradeFields, name).isEmpty()) {
        all.addAll(fields.subList(i, i + 2));
      }
    }
    all.addAll(List.of("Connection", "Upgrade"));
    all.addAll(upgradeFields);
    return new WireRequest(method, target, all, body, true, null);
  }

  /** Makes a request anew for another attempt, as one with a signature must be. */
  public interface Retry {
    WireRequest request() throws IOException, InterruptedException;
  }

  /** Returns this request with other headers, which hold for one attempt. */
  public WireRequest withFields(List<String> others, Retry next) {
    return new WireRequest(method, target, others, body, isUpgrade, next);
  }

  /** Returns the request for another attempt. */
  public WireRequest again() throws IOException, InterruptedException {
    return retry == null ? this : retry.request();
  }

  /** Returns the values of a header, whatever the case of its name. */
  public List<String> values(String name) {
    return values(fields, name);
  }

  private static List<String> values(List<String> fields, String name) {
    return IntStream.iterate(0, i -> i < fields.size(), i -> i + 2)
        .filter(i -> fields.get(i).equalsIgnoreCase(name))
        .mapToObj(i -> fields.get(i + 1))
        .toList();
  }

  boolean isUpgrade() {
    return isUpgrade;
  }

  public String method() {
    return method;
  }

  public @Nullable RequestBody body() {
    return body;
  }

  String target() {
    return target;
  }

  /** Returns the header names, each followed by its value. */
  public List<String> fields() {
    return fields;
  }

  /** Tells whether the request has a header, whatever the case of its name. */
  public boolean hasField(String name) {
    return field(name) != null;
  }

  /** Tells whether the target or a header contains a text. */
  public boolean headContains(String text) {
    return target.contains(text) || fields.stream().anyMatch(each -> each.contains(text));
  }

  private @Nullable String field(String name) {
    for (int i = 0; i < fields.size(); i += 2) {
      if (fields.get(i).equalsIgnoreCase(name)) {
        return fields.get(i + 1);
      }
    }
    return null;
  }

  /** Tells whether the request is idempotent and can be resent. */
  public boolean isRepeatable() {
    return switch (method) {
      case "GET", "HEAD", "OPTIONS", "TRACE", "PUT", "DELETE" ->
          body == null || body.isRepeatable();
      default -> false;
    };
  }

  /** Returns the HTTP/1.1 head, up to and including the empty line. The array must not change. */
  public byte[] head() {
    byte[] bytes = head;
    if (bytes == null) {
      int length = method.length() + target.length() + " HTTP/1.1".length() + 5;
      for (String each : fields) {
        length += each.length() + 2;
      }
      StringBuilder lines = new StringBuilder(length);
      lines.append(method).append(' ').append(target).append(" HTTP/1.1\r\n");
      for (int i = 0; i < fields.size(); i += 2) {
        lines.append(fields.get(i)).append(": ").append(fields.get(i + 1)).append("\r\n");
      }
      bytes = lines.append("\r\n").toString().getBytes(ISO_8859_1);
      head = bytes;
    }
    return bytes;
  }

  /**
   * Passes on the fields as HTTP/2 has them (RFC 9113, section 8.2): pseudo-headers first, names in
   * lower case, and nothing that is specific to an HTTP/1.1 connection.
   */
  public void forEachHttp2Field(Origin origin, BiConsumer<String, String> action) {
    action.accept(":method", method);
    action.accept(":authority", authority(origin));
    action.accept(":scheme", origin.scheme());
    action.accept(":path", target);
    for (int i = 0; i < fields.size(); i += 2) {
      String name = fields.get(i).toLowerCase(Locale.ROOT);
      String value = fields.get(i + 1).trim();
      if (isAllowedInHttp2(name, value)) {
        action.accept(name, value);
      }
    }
  }

  /** Returns the HTTP/2 head as text, laid out like that of HTTP/1.1. */
  public String http2Text(Origin origin) {
    StringBuilder text =
        new StringBuilder("%s %s HTTP/2\nhost: %s\n".formatted(method, target, authority(origin)));
    forEachHttp2Field(
        origin,
        (name, value) -> text.append(name.startsWith(":") ? "" : name + ": " + value + "\n"));
    return text.append('\n').toString();
  }

  private String authority(Origin origin) {
    String host = field("Host");
    return host == null ? origin.authority() : host.trim();
  }

  private static boolean isAllowedInHttp2(String name, String value) {
    return switch (name) {
      case "connection", "host", "keep-alive", "proxy-connection", "transfer-encoding", "upgrade" ->
          false;
      case "te" -> value.equalsIgnoreCase("trailers");
      default -> true;
    };
  }
}
