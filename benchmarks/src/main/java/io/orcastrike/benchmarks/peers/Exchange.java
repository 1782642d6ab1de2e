package io.orcastrike.benchmarks.peers;

import java.util.Locale;

/** A kind of request whose cost is measured. */
enum Exchange {
  PLAIN("100 bytes, plain HTTP/1.1"),
  TLS("100 bytes over TLS"),
  HANDSHAKE("a full TLS handshake for each request"),
  H2C("h2c, 10 connections × 10 streams"),
  SHOP("a login, JSON in both directions, and a page");

  private final String title;

  Exchange(String title) {
    this.title = title;
  }

  String title() {
    return title;
  }

  /** Returns the name by which the peers' scripts know it. */
  String work() {
    return name().toLowerCase(Locale.ROOT);
  }

  String scheme() {
    return this == TLS || this == HANDSHAKE ? "https" : "http";
  }

  boolean http2() {
    return this == H2C;
  }

  int connections() {
    return this == H2C ? 10 : 50;
  }

  /** Returns the body of the response, in ASCII. The shop has {@link ShopFiles} instead. */
  String body() {
    return "x".repeat(100);
  }
}
