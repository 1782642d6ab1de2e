package io.orcastrike.grpc;

import io.grpc.Status;
import io.orcastrike.api.Target;
import io.orcastrike.api.client.ResponseDetails;
import java.io.IOException;
import java.net.ConnectException;
import java.util.Arrays;
import java.util.Objects;
import java.util.regex.Pattern;

/** Why a call's step failed. It becomes the cause of the stub's exception, so both count as one. */
final class CallFailure extends IOException implements ResponseDetails {
  private static final long serialVersionUID = 1;

  /** What grpc-java appends to some descriptions for its own maintainers. */
  private static final Pattern DEBUG_TEXT =
      Pattern.compile(
          "(?s)(\\nChannel Pipeline:|\\. Name resolution delay|\\. \\[(closed|buffered|remote)).*");

  private final int code;

  /**
   * Creates the failure.
   *
   * @param origin its stack trace shows where the test made the call
   */
  CallFailure(Status status, String method, Target target, Throwable origin) {
    super(
        "%s (%s at %s)%s".formatted(text(status), method, target, hint(status)), status.getCause());
    this.code = status.getCode().value();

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
    String description = Objects.requireNonNullElse(status.getDescription(), "");
    String brief = DEBUG_TEXT.matcher(description).replaceFirst("");
    return status.getCode() + (brief.isEmpty() ? "" : ": " + brief);
  }

  private static String hintIfUnavailable(Status status) {
    Throwable cause = status.getCause();
    if (cause == null) {
      return String.valueOf(status.getDescription()).startsWith("Network closed")
          ? "; the server has gone down, or it uses TLS and the client has plaintext()"
          : "";
    }
    if (cause instanceof ConnectException) {
      return "; check that the server is up";
    }
    return cause.toString().contains("not an SSL/TLS record")
        ? "; the server has no TLS, so add plaintext()"
        : "";
  }

  private static String hint(Status status) {
    return switch (status.getCode()) {
      case UNAVAILABLE -> hintIfUnavailable(status);
      case DEADLINE_EXCEEDED -> "; if it may take longer, raise deadline(...)";
      case OK -> "; the server has ended the stream";
      case RESOURCE_EXHAUSTED ->
          String.valueOf(status.getDescription()).contains("message exceeds maximum size")
              ? "; for larger replies, add configure(b -> b.maxInboundMessageSize(bytes))"
              : "";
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
    return ""; // the message has it all
  }
}
