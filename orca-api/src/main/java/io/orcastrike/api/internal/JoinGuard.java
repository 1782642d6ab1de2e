package io.orcastrike.api.internal;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.UsageException;
import io.orcastrike.api.client.ClientIteration;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Refuses to send a text to which the test has joined a secret, an access token or an optional, as
 * in {@code "Bearer " + secret}. It searches only after the test has printed such a value, or
 * received an optional, so a text that merely looks like one is sent.
 *
 * <p>Safe for use by many threads.
 *
 * @param parameters the test's; null if they are unknown, so that any secret in this JVM counts
 */
public record JoinGuard(@Nullable Parameters parameters) {
  /** The guard of a client that was opened without a drone. */
  public static final JoinGuard WITHOUT_DRONE = new JoinGuard(null);

  private static final String TOKEN = "AccessToken[not sent as text]";

  /** Unlike the stars around a bold word in Markdown, or those of a masked card number. */
  private static final Pattern SECRET = Pattern.compile("(?<![*\\p{L}\\d])\\*{3}(?![*\\p{L}\\d])");

  private static volatile boolean wasSecretPrinted;
  private static volatile boolean wasTokenPrinted;

  /** Returns the text of a secret. */
  public static String printSecret() {
    wasSecretPrinted = true;
    return Tokens.MASK;
  }

  /** Returns the text of an access token. */
  public static String printToken() {
    wasTokenPrinted = true;
    return TOKEN;
  }

  private boolean hasPrintedSecret() {
    return wasSecretPrinted && (parameters == null || Inspection.hasPrintedSecret(parameters));
  }

  /** Tells whether any text needs a search. Outside the load, the iteration is null. */
  public boolean isAlert(@Nullable ClientIteration iteration) {
    return wasTokenPrinted
        || hasPrintedSecret()
        || (iteration != null && iteration.hasGivenOptional());
  }

  /** Tells whether an encoded text is worth decoding. No encoding changes the words looked for. */
  public boolean mayRefuse(String encoded) {
    return hasPrintedSecret()
        || encoded.contains("Optional")
        || (wasTokenPrinted && encoded.contains("AccessToken"));
  }

  /** Checks the text of a message, which is made only after a secret or a token was printed. */
  public void checkPrinted(Object message, String place) {
    if (isAlert(null)) {
      check(null, String.valueOf(message), place);
    }
  }

  /**
   * Checks a text that is about to be sent.
   *
   * @param place the name of the header or the field, for the message
   * @throws UsageException if a secret or a token was joined to it
   * @throws InvalidArgumentException if an optional was, which the iteration has received
   */
  public void check(@Nullable ClientIteration iteration, String text, String place) {
    if (hasPrintedSecret() && text.contains(Tokens.MASK) && SECRET.matcher(text).find()) {
      throw new UsageException(
          refusal(
              "a Secret",
              place,
              "pass the secret itself, as in bearer(secret), header(name, secret) or"
                  + " json(template, secret), or join secret.reveal()"));
    }
    if (wasTokenPrinted && text.contains(TOKEN)) {
      throw new UsageException(
          refusal(
              "an AccessToken",
              place,
              "pass the token itself, as in bearer(token) or header(name, prefix, token), or join"
                  + " token.value(it)"));
    }
    if (iteration != null && text.contains("Optional") && iteration.hasGivenOptional(text)) {
      throw joinedOptional(place);
    }
  }

  /**
   * Checks a path or a header, in which the text of any optional is a mistake.
   *
   * @throws InvalidArgumentException if it has one
   */
  public static void requireNoOptional(String text, String place) {
    if (text.contains("Optional[") || text.contains("Optional.empty")) {
      throw joinedOptional(place);
    }
  }

  private static InvalidArgumentException joinedOptional(String place) {
    return new InvalidArgumentException(
        refusal(
            "an Optional",
            place,
            "add its value, as with orElseThrow() or json(\"/id\", String.class)"));
  }

  private static String refusal(String value, String place, String remedy) {
    return "cannot send %s that was joined to a string as text in \"%s\"; %s"
        .formatted(value, ControlCharacters.oneLine(place), remedy);
  }
}
