package io.orcastrike.benchmarks.peers;

import java.io.BufferedReader;
import java.io.IOException;
import java.time.Instant;
import java.util.BitSet;
import java.util.regex.Pattern;

/** What nginx logged in a period: the requests, and the connections that they came on. */
record Served(long requests, int connections) {

  /**
   * Reads a log in the format of {@code benchmarks/peers/nginx}.
   *
   * @throws IOException if the period has no request, or one that did other work than the exchange
   *     or resumed a TLS session
   */
  static Served of(BufferedReader log, Exchange exchange, Instant begin, Instant end)
      throws IOException {
    Pattern expected = Pattern.compile(expected(exchange));
    long requests = 0;
    BitSet connections = new BitSet();
    for (String line = log.readLine(); line != null; line = log.readLine()) {
      String[] fields = line.split(" ", 3);
      long millis = Long.parseLong(fields[0].replace(".", ""));
      if (millis < begin.toEpochMilli()) {
        continue;
      }
      if (millis >= end.toEpochMilli()) {
        break; // the last line may be incomplete
      }
      if (!expected.matcher(fields[2]).matches()) {
        throw new IOException(
            "nginx logged \"%s\", expected \"%s\" (status, protocol, bytes, TLS session; r is resumed)"
                .formatted(fields[2], expected));
      }
      requests++;
      connections.set(Integer.parseInt(fields[1]));
    }
    if (requests == 0) {
      throw new IOException("nginx logged no request during the measurement");
    }
    return new Served(requests, connections.cardinality());
  }

  private static String expected(Exchange exchange) {
    return "200 %s %s %s"
        .formatted(
            exchange.http2() ? "HTTP/2.0" : "HTTP/1.1",
            exchange == Exchange.SHOP ? "[0-9]+" : exchange.body().length(),
            exchange.scheme().equals("https") ? "[.]" : "-");
  }
}
