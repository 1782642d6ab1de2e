package io.orcastrike.http;

/** The protocol under test. The module orca-http2 runs the client's tests again over HTTP/2. */
final class Protocol {
  static final boolean HTTP2 = Boolean.getBoolean("tests.http2");

  static final String NAME = HTTP2 ? "HTTP/2" : "HTTP/1.1";

  private Protocol() {}

  /** HTTP/2 has no reason phrase. */
  static String statusLine(int status, String reason) {
    return NAME + " " + status + (HTTP2 ? "" : " " + reason);
  }

  static HttpBuilder to(String url) {
    return HTTP2 ? Http.to(url).http2() : Http.to(url);
  }
}
