package io.orcastrike.core.internal.recorder;

import io.orcastrike.api.RequirementException;
import io.orcastrike.api.UsageException;
import io.orcastrike.api.client.ResponseDetails;
import io.orcastrike.api.internal.Causes;
import io.orcastrike.api.internal.InvalidArgumentException;
import io.orcastrike.api.internal.UserLeftException;
import io.orcastrike.api.internal.WaitTimeoutException;
import io.orcastrike.core.internal.secret.SecretMask;
import io.orcastrike.core.internal.testcode.AuthorCode;
import io.orcastrike.core.internal.testcode.MissingCode;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.internal.ErrorGroupData;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Extracts the details of an exception. It tolerates exceptions whose own methods throw.
 *
 * <p>Immutable.
 */
public final class ErrorReader {
  /** The maximum number of characters of a message, and of a response. */
  static final int MAX_LENGTH = 1_000;

  /** How much text is masked. It is more than is kept, since masking shortens it. */
  private static final int MAX_SCANNED = 16 * MAX_LENGTH;

  /**
   * Finds an error status in a message, for clients that do not expose it: after a word such as
   * "HTTP", at the start, or in an assertion that expected a 200.
   */
  private static final Pattern STATUS =
      Pattern.compile(
          "(?:^|http(?:/[0-9.]+)?|status|code|error|failed|returned|got|unexpected|\\)"
              + "|\\b2[0-9]{2}\\b\\W{1,4}but:?\\s+was)"
              + "\\W{0,4}\\b(4[0-5][0-9]|5[01][0-9])(?![\\w%]|\\.[0-9])",
          Pattern.CASE_INSENSITIVE);

  private final AuthorCode author;
  private final UnaryOperator<String> mask;
  private final List<String> tokens;

  /**
   * Creates a reader.
   *
   * @param testClass the name of the test's class
   * @param mask takes secrets out of a text
   */
  public ErrorReader(String testClass, UnaryOperator<String> mask) {
    this(new AuthorCode(testClass), mask, List.of());
  }

  private ErrorReader(AuthorCode author, UnaryOperator<String> mask, List<String> tokens) {
    this.author = author;
    this.mask = mask;
    this.tokens = tokens;
  }

  /** Returns a reader that also masks the tokens of a user. */
  public ErrorReader with(List<String> userTokens) {
    return new ErrorReader(author, mask, userTokens);
  }

  /** Returns the key by which an error is grouped. {@link MissingCode} counts as a mistake. */
  public ErrorKey key(String scenario, String step, Throwable error) {
    List<Throwable> causes = Causes.of(error);
    Class<?> type =
        MissingCode.in(causes).isPresent() ? UsageException.class : causes.getLast().getClass();
    return new ErrorKey(scenario, step, type.getName(), status(causes), author.place(causes));
  }

  /** Returns the message of an error, with what its causes add to it. */
  public String message(Throwable error) {
    List<Throwable> causes = Causes.of(error);
    return clipped(
        MissingCode.in(causes)
            .map(missing -> joined(Causes.of(missing)) + MissingCode.ADVICE)
            .orElseGet(() -> joined(causes)));
  }

  private static String joined(List<Throwable> causes) {
    StringBuilder text = new StringBuilder();
    for (Throwable each : causes) {
      String message = Causes.message(each);
      if (text.isEmpty()) {
        text.append(isRepeated(message, each) ? "" : named(each, message));
      } else if (text.indexOf(message.isEmpty() ? nameOf(each) : message) < 0) {
        text.append(", caused by ").append(named(each, message));
      }
    }
    return text.toString();
  }

  /** Returns the beginning of the response that an error was thrown for; empty: none is known. */
  public String response(Throwable error) {
    return TextClipper.text(wholeResponse(error), MAX_LENGTH);
  }

  /** As {@link #response}, with all of the text that was masked. */
  String wholeResponse(Throwable error) {
    List<Throwable> causes = Causes.of(error);
    if (causes.getLast() instanceof WaitTimeoutException wait) {
      return scanned(wait.lastMessage());
    }
    ResponseDetails details = details(causes);
    return details == null ? "" : scanned(asked(details::responseText, ""));
  }

  /** Returns a group that contains only this error. */
  public ErrorGroup group(String scenario, String step, Throwable error) {
    ErrorKey key = key(scenario, step, error);
    return new ErrorGroupData(key, 1, 0, 0, List.of(message(error)), response(error));
  }

  /** Tells whether {@code error} is {@code other} or was caused by it. */
  static boolean isCausedBy(Throwable other, Throwable error) {
    return Causes.of(error).contains(other);
  }

  /**
   * Tells whether a call failed because it took too long. Libraries have no common type for that,
   * but a common name; gRPC has a status. An HTTP status such as 504 is an answer, and no timeout.
   */
  static boolean isTimeout(Throwable error) {
    List<Throwable> causes = Causes.of(error);
    return status(causes) < 400
        && causes.stream()
            .anyMatch(
                each ->
                    each instanceof StuckException
                        || nameOf(each).contains("Timeout")
                        || Causes.message(each).startsWith("DEADLINE_EXCEEDED"));
  }

  /** Returns the status of the response that an error was thrown for; 0 if none is known. */
  int status(Throwable error) {
    return status(Causes.of(error));
  }

  private static int status(List<Throwable> causes) {
    ResponseDetails details = details(causes);
    if (details != null) {
      return asked(details::status, 0);
    }
    for (Throwable each : causes) {
      String message = Causes.message(each);
      Matcher status = STATUS.matcher(message.substring(0, Math.min(message.length(), MAX_LENGTH)));
      if (status.find()) {
        return Integer.parseInt(status.group(1));
      }
    }
    return 0;
  }

  private static @Nullable ResponseDetails details(List<Throwable> causes) {
    for (Throwable each : causes) {
      if (each instanceof ResponseDetails details) {
        return details;
      }
    }
    return null;
  }

  /** Tells whether an exception only wraps another, as one made with nothing but a cause. */
  private static boolean isRepeated(String message, Throwable error) {
    Throwable cause = Causes.next(error);
    return cause != null && message.equals(asked(cause::toString, ""));
  }

  /** Prefixes the exception's name, unless its message explains itself. */
  private static String named(Throwable error, String message) {
    boolean isPlain =
        error instanceof RequirementException
            || error instanceof UsageException
            || error instanceof InvalidArgumentException
            || error instanceof StuckException
            || error instanceof UserLeftException
            || error instanceof WaitTimeoutException
            || error instanceof ResponseDetails;
    return message.isEmpty() || !isPlain
        ? nameOf(error) + (message.isEmpty() ? "" : ": " + message)
        : message;
  }

  private static String nameOf(Throwable error) {
    String name = error.getClass().getSimpleName();
    return name.isEmpty() ? error.getClass().getName() : name;
  }

  private static <T> T asked(Supplier<T> question, T otherwise) {
    try {
      return question.get();
    } catch (RuntimeException | Error _) {
      return otherwise;
    }
  }

  /** Returns a text with its secrets masked. */
  public String withoutSecrets(String text) {
    return mask.apply(text);
  }

  /** Returns what a server or an exception has said, with secrets and tokens masked. */
  String quoted(String text) {
    return SecretMask.quote(text, mask, tokens);
  }

  /** Returns the beginning of a text of any length, with its secrets and tokens masked. */
  public String clipped(String text) {
    return TextClipper.text(scanned(text), MAX_LENGTH);
  }

  private String scanned(String text) {
    return quoted(TextClipper.text(text, MAX_SCANNED));
  }
}
