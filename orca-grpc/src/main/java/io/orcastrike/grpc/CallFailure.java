package io.orcastrike.grpc;

import io.grpc.Status;
import io.orcastrike.api.ResponseDetails;
import io.orcastrike.api.Target;
import java.util.Arrays;

/** Why a call's step failed. It becomes the cause of the stub's exception, so both count as one. */
final class CallFailure extends Exception implements ResponseDetails {
  private static final long serialVersionUID = 1;

  private final int code;
  private final String response;

  /**
   * Creates the failure.
   *
   * @param origin its stack trace shows where the test made the call
   */
  CallFailure(Status status, String method, Target target, Throwable origin) {
    super(
        "%s (%s at %s)%s".formatted(text(status), method, target, hint(status)), status.getCause());
    this.code = status.getCode().value();
    this.response = text(status);
    setStackTrace(
        Arrays.stream(origin.getStackTrace())
            .dropWhile(frame -> isPlumbing(frame.getClassName()))
            .toArray(StackTraceElement[]::new));
  }

  /** A generated stub is in the author's package, but is not the line to show for an error. */
  private static boolean isPlumbing(String className) {
    return className.startsWith("io.grpc.")
        || className.startsWith("io.orcastrike.")
        || className.endsWith("Stub");
  }

  static String text(Status status) {
    String description = status.getDescription();
    return status.getCode() + (description == null ? "" : ": " + description);
  }

  private static String hint(Status status) {
    return switch (status.getCode()) {
      case UNAVAILABLE ->
          status.getCause() == null
              ? ""
              : "; check that the server is up, and use plaintext() only if it has no TLS";
      case DEADLINE_EXCEEDED -> "; if it may take longer, raise deadline(...)";
      case UNAUTHENTICATED -> "; send a valid token with header(\"authorization\", ...)";
      case UNIMPLEMENTED -> "; check that the stub matches the server's version";
      default -> "";
    };
  }

  @Override
  public int status() {
    return code;
  }

  @Override
  public String responseText() {
    return response;
  }
}
