package io.orcastrike.api.client;

/** The counters that a client keeps of its traffic, and that reports show as totals. */
public enum Traffic {
  /** HTTP requests that were sent or tried, including redirects, retries and page resources. */
  REQUESTS("http requests"),
  /**
   * Bytes of HTTP response bodies that were read, before decompression. Event streams and upgraded
   * connections are not included.
   */
  BYTES_RECEIVED("http bytes received");

  private final String counter;

  Traffic(String counter) {
    this.counter = counter;
  }

  /** Returns the name of the counter, as thresholds and results use it. */
  public String counter() {
    return counter;
  }
}
