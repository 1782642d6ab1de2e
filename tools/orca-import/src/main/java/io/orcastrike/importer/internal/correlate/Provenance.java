package io.orcastrike.importer.internal.correlate;

import io.orcastrike.importer.internal.code.Expression;
import java.util.function.UnaryOperator;

/** What is known about where an id came from. */
sealed interface Provenance {
  /**
   * It can be read from the response of a call.
   *
   * @param kind what it identifies; empty: unknown
   * @param isGuess whether it is taken to be the newest of a list
   */
  record Found(int call, String kind, UnaryOperator<Expression> fromResponse, boolean isGuess)
      implements Provenance {}

  /** It cannot be read from a response. */
  enum NotFound implements Provenance {
    /** It was there before the visit changed anything. */
    EXISTING,
    /** A response has it, but perhaps by chance, or among others like it. */
    AMBIGUOUS,
    /** No response has it. */
    UNKNOWN
  }
}
