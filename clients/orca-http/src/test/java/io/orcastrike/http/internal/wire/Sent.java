package io.orcastrike.http.internal.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Requests for tests. */
final class Sent {
  private Sent() {}

  /** What writes a body. */
  interface Writer {
    void writeTo(OutputStream out) throws IOException;
  }

  static WireRequest get() {
    return of("GET");
  }

  static WireRequest of(String method) {
    return request(method, null);
  }

  /** A request whose body is sent with its length. */
  static WireRequest of(String method, String body) {
    return sized(method, body.length(), out -> out.write(body.getBytes(ISO_8859_1)));
  }

  static WireRequest sized(String method, long length, Writer writer) {
    return request(method, body(OptionalLong.of(length), writer), "Content-Length", "" + length);
  }

  static WireRequest chunked(String method, Writer writer) {
    return request(method, body(OptionalLong.empty(), writer), "Transfer-Encoding", "chunked");
  }

  /** A request whose body has no end. */
  static WireRequest endless() {
    byte[] much = new byte[1 << 20];
    return chunked(
        "POST",
        out -> {
          while (true) {
            out.write(much);
          }
        });
  }

  private static RequestBody body(OptionalLong length, Writer writer) {
    return new RequestBody() {
      @Override
      public OptionalLong length() {
        return length;
      }

      @Override
      public void writeTo(OutputStream out) throws IOException {
        writer.writeTo(out);
      }

      @Override
      public boolean isRepeatable() {
        return true;
      }
    };
  }

  private static WireRequest request(String method, RequestBody body, String... fields) {
    List<String> all = Stream.concat(Stream.of("Host", "test"), Stream.of(fields)).toList();
    return new WireRequest(method, "/", all, body);
  }
}
