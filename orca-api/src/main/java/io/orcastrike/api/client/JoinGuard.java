package io.orcastrike.api.client;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.Inspection;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.UsageException;
import io.orcastrike.api.internal.ControlCharacters;
import io.orcastrike.api.internal.InvalidArgumentException;
import io.orcastrike.api.internal.Tokens;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a text to which the test has joined a secret, an access token or an optional, as in
 * {@code "Bearer " + secret}. It searches only after the test has printed such a value, or received
 * an optional, so a text that merely looks like one is sent.
 *
 * <p>Safe for use by many threads.
 *
 * @param parameters the test's; null if they are unknown, so that any secret in this JVM counts
 */
@Experimental
public record JoinGuard(@Nullable Parameters parameters) {
  private static final String TOKEN = "AccessToken[not sent as text]";

  /** Markdown's bold italics and a masked card number, or else a secret, which is the group. */
  private static final Pattern STARS = Pattern.compile("\\*{3}\\p{L}[^*]*+\\*{3}|\\*{4,}|(\\*{3})");

  private static volatile boolean wasTokenPrinted;

  /** Returns the text that an access token shows in place of its value. */
  public static String printToken() {
    wasTokenPrinted = true;
    return TOKEN;
  }

  /** Tells whether any text needs a search. Outside the load, the iteration is null. */
  public boolean isAlert(@Nullable ClientIteration iteration) {
    return wasTokenPrinted
        || Inspection.hasPrintedSecret(parameters)
        || (iteration != null && iteration.hasGivenOptional());
  }

  /** Tells whether an encoded text is worth decoding. No encoding changes the words looked for. */
  public boolean mayRefuse(String encoded) {
    return Inspection.hasPrintedSecret(parameters)
        || encoded.contains("Optional")
        || (wasTokenPrinted && encoded.contains("AccessToken"));
  }

  /**
   * Checks a text that is about to be sent.
   *
   * @param source called only if the guard {@linkplain #isAlert is alert}
   * @param place the name of the header or the field, for the message
   * @throws UsageException if a secret or a token was joined to it
   * @throws IllegalArgumentException if an optional was, which the iteration has received
   */
  public void check(@Nullable ClientIteration iteration, Supplier<String> source, String place) {
    String text = isAlert(iteration) ? source.get() : "";
    if (Inspection.hasPrintedSecret(parameters)
        && text.contains(Tokens.MASK)
        && STARS.matcher(text).results().anyMatch(stars -> stars.group(1) != null)) {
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
   * @throws IllegalArgumentException if it has one
   */
  public static void requireNoOptional(String text, String place) {
    if (text.contains("Optional[") || text.contains("Optional.empty")) {
      throw joinedOptional(place);
    }
  }

  private static InvalidArgumentException joinedOptional(String place) {
    String remedy = "add its value, as with orElseThrow() or json(\"/id\", String.class)";
    return new InvalidArgumentException(refusal("an Optional", place, remedy));
  }

  private static String refusal(String value, String place, String remedy) {
    return "cannot send %s that was joined to a string as text in \"%s\"; %s"
        .formatted(value, ControlCharacters.oneLine(place), remedy);
  }
}
