package io.orcastrike.api.internal;

/** Formats actionable error messages in a fixed four-line layout. */
public final class ErrorMessage {
  private ErrorMessage() {}

  /**
   * Returns the text of an error.
   *
   * @param what went wrong: the rule, and the value that broke it
   * @param where it was found: a file, an address, an option
   * @param likelyCause the most common cause
   * @param remedy what to try
   */
  public static String of(String what, Object where, String likelyCause, String remedy) {
    return "%s%n  where: %s%n  likely cause: %s%n  try: %s"
        .formatted(what, where, likelyCause, remedy);
  }
}
