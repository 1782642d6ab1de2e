package io.orcastrike.benchmarks.peers;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A kind of request whose cost is measured. */
enum Exchange {
  PLAIN("100 bytes, plain HTTP/1.1"),
  TLS("100 bytes over TLS"),
  LARGE("100 KB over TLS"),
  JSON("three values from 16 KB of JSON, over TLS"),
  HANDSHAKE("a full TLS handshake for each request"),
  H2C("h2c, 10 connections × 10 streams"),
  H2_TLS("h2 over TLS, a connection per user");

  private final String title;

  Exchange(String title) {
    this.title = title;
  }

  String title() {
    return title;
  }

  /** Returns the name by which the peers' scripts know it. */
  String work() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  String scheme() {
    return this == PLAIN || this == H2C ? "http" : "https";
  }

  boolean http2() {
    return this == H2C || this == H2_TLS;
  }

  int connections() {
    return this == H2C ? 10 : 50;
  }

  /** Returns the body of the response, in ASCII. */
  String body() {
    return switch (this) {
      case LARGE -> "x".repeat(100_000);
      case JSON ->
          IntStream.range(0, 200)
              .mapToObj(Exchange::item)
              .collect(Collectors.joining(",", "{\"items\":[", "],\"total\":200,\"next\":\"/2\"}"));
      default -> "x".repeat(100);
    };
  }

  private static String item(int id) {
    return """
    {"id":%s,"name":"item number %s","price":%s,"tags":["new","red"],"stock":true}\
    """
        .formatted(id, id, id * 1.25);
  }
}
