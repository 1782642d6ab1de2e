package io.orcastrike.http.internal.exchange;

import io.orcastrike.api.RequirementException;
import io.orcastrike.api.client.ResponseDetails;
import java.io.UncheckedIOException;
import java.util.NoSuchElementException;

/** Tells a bug in a test's login or hook from the failure of a server that it has called. */
public final class CallbackFailures {
  private CallbackFailures() {}

  /** Tells whether an exception is unchecked, and not one by which Orca rejects a response. */
  public static boolean isMistake(Throwable thrown) {
    return thrown instanceof RuntimeException
        && !(thrown instanceof RequirementException
            || thrown instanceof ResponseDetails
            || thrown instanceof NoSuchElementException
            || thrown instanceof UncheckedIOException);
  }
}
