package io.orcastrike.connections;

/** The kinds of conversation. */
enum Protocol {
  WEBSOCKET("websocket"),
  STOMP("websocket"),
  SSE("sse"),
  SSE_HTTP2("sse"),
  GRPC("grpc");

  /** What reports and counters call it. */
  final String reported;

  Protocol(String reported) {
    this.reported = reported;
  }

  boolean isSocket() {
    return this == WEBSOCKET || this == STOMP;
  }
}
