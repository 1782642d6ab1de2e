package io.orcastrike.cli.process;

import io.orcastrike.api.internal.ErrorMessage;
import io.orcastrike.result.Verdict;
import org.jspecify.annotations.Nullable;

/** Ends a command with an error that the user can fix. Printed without a stack trace. */
public final class CliException extends Exception {
  private static final long serialVersionUID = 1L;

  private final Verdict verdict;

  public CliException(String message) {
    this(Verdict.USAGE, message, null);
  }

  public CliException(Verdict verdict, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.verdict = verdict;
  }

  /** Creates an error with what happened, where, the likely cause and a remedy. */
  public static CliException of(String what, Object where, String cause, String remedy) {
    return new CliException(ErrorMessage.of(what, where, cause, remedy));
  }

  public int exitCode() {
    return verdict.exitCode();
  }
}
