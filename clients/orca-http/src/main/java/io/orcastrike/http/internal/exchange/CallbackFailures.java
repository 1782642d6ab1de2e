package io.orcastrike.http;

import io.orcastrike.api.RequirementException;
import java.io.UncheckedIOException;
import java.util.NoSuchElementException;

/** Tells a bug in a test's login or hook from the failure of a server that it has called. */
final class CallbackFailures {
  private CallbackFailures() {}

  /** Tells whether an exception is unchecked, and not one by which Orca rejects a response. */
  static boolean isMistake(Throwable thrown) {
    return thrown instanceof RuntimeException
        && !(thrown instanceof RequirementException
            || thrown instanceof InvalidJsonException
            || thrown instanceof NoSuchElementException
            || thrown instanceof UncheckedIOException);
  }
}
