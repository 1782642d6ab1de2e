package io.orcastrike.elasticsearch.internal.kibana;

import io.orcastrike.api.internal.ErrorMessage;
import io.orcastrike.core.internal.net.ConnectionError;
import io.orcastrike.core.internal.net.ConnectionError.Kind;
import io.orcastrike.core.internal.net.TimeLimit;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/**
 * A single request to Kibana. The timeout also covers the response body, whose size is limited.
 *
 * <p>Used by one thread at a time.
 */
record KibanaRequest(HttpClient client) implements AutoCloseable {
  private static final int MAX_BYTES = 1 << 20;

  /**
   * Sends the request.
   *
   * @throws IOException if no response came; it says why, and what to do
   */
  ImportResponse send(HttpRequest request, URI kibana, Duration timeout)
      throws IOException, InterruptedException {
    try {
      return TimeLimit.call(Thread.ofVirtual(), timeout, () -> send(request));
    } catch (TimeoutException _) {
      throw unreachable(
          new HttpTimeoutException("no response within %s".formatted(timeout)), kibana);
    } catch (ExecutionException e) {
      throw unreachable(
          e.getCause() instanceof IOException failed
              ? failed
              : new IOException("the request failed: " + e.getCause(), e.getCause()),
          kibana);
    }
  }

  private ImportResponse send(HttpRequest request) throws IOException, InterruptedException {
    HttpResponse<InputStream> response = client.send(request, BodyHandlers.ofInputStream());
    try (InputStream body = response.body()) {
      String text = new String(body.readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
      String location = response.headers().firstValue("Location").orElse("");
      return new ImportResponse(request.uri(), response.statusCode(), location, text);
    }
  }

  private static IOException unreachable(IOException e, URI where) {
    String remedy = "opening " + where + " in a browser on this machine";
    String detail = ImportResponse.quoted(String.valueOf(e.getMessage()));
    String text =
        switch (ConnectionError.of(e).map(ConnectionError::kind).orElse(Kind.BROKEN)) {
          case CONNECT_TIMEOUT ->
              ErrorMessage.of(
                  "timed out connecting to Kibana",
                  where,
                  "a firewall, or a wrong address",
                  remedy);
          case UNKNOWN_HOST ->
              ErrorMessage.of("unknown Kibana host", where, "a typo in the host name", remedy);
          case CANNOT_CONNECT ->
              ErrorMessage.of(
                  "Kibana refused the connection",
                  where,
                  "Kibana is not running, or uses another port (the default is 5601)",
                  remedy);
          case TLS ->
              ErrorMessage.of(
                  "TLS connection to Kibana failed: " + detail,
                  where,
                  "the certificate is not trusted, or Kibana uses plain HTTP",
                  "trusting its CA certificate");
          case READ_TIMEOUT, BROKEN ->
              ErrorMessage.of(
                  "the import was aborted: " + detail,
                  where,
                  "Kibana or its proxy is slow or restarting, or the server does not use HTTP",
                  "again; objects already imported will be replaced");
        };
    return new IOException(text, e);
  }

  @Override
  public void close() {
    client.shutdownNow();
  }
}
