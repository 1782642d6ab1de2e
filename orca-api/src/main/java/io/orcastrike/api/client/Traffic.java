package io.orcastrike.api.client;

import io.orcastrike.api.Experimental;
import java.util.stream.Stream;

/** The counters that a client keeps of its traffic, and that reports interpret. */
@Experimental
public enum Traffic {
  /** HTTP requests that were sent or tried, including redirects, retries and page resources. */
  REQUESTS("http requests"),

  /**
   * HTTP requests that were retried because the server refused them, or ended their connection
   * without an answer. Those that only missed a connection's graceful end are not included.
   */
  UNANSWERED("http requests unanswered"),

  /** HTTP calls that were sent again with a new token, whether or not they count as failed. */
  REPEATED_AFTER_401("http retries after 401");

  private final String counter;

  Traffic(String counter) {
    this.counter = counter;
  }

  /** Returns the name of the counter, as thresholds and results use it. */
  public String counter() {
    return counter;
  }

  /** Tells whether a counter is one of these. */
  public static boolean includes(String counter) {
    return Stream.of(values()).anyMatch(each -> each.counter.equals(counter));
  }
}
