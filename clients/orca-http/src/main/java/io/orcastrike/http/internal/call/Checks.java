package io.orcastrike.http.internal.call;

import io.orcastrike.http.internal.exchange.Reply;
import java.io.IOException;
import java.util.function.Supplier;

/** What a call expects of its response. */
public interface Checks {
  /** Counts the outcome of a check. */
  @FunctionalInterface
  interface Counter {
    void count(String name, boolean passed, Supplier<String> note);
  }

  /** Tells whether the test has accepted or required a status. */
  boolean expects(int status);

  /** Tells whether the call accepts, requires or checks for the status of a redirect. */
  boolean expectsRedirect(int status);

  /** Tells whether the call expects the status of any redirect, or checks for where it ended. */
  boolean expectsRedirect(Reply reply);

  /** Tells whether a status lets the call succeed. */
  default boolean accepts(int status) {
    return status < 400 || expects(status);
  }

  /** Throws if the status is not accepted, or a requirement fails. */
  void require(Reply reply, Counter counter) throws IOException;

  /** Counts the checks that do not fail the call. */
  void count(Reply reply, Counter counter);
}
