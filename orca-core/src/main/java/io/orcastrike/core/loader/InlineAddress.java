package io.orcastrike.core.loader;

import io.orcastrike.api.Experimental;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of a test that the leader sends, such as {@code inline:ShopTest:48213:9f36…}.
 *
 * <p>Immutable.
 *
 * @param name the display name: 1 to 200 ASCII letters, digits or _.$-
 * @param size of its jar, in bytes
 * @param digest the SHA-256 of its jar, in hexadecimal
 */
@Experimental
public record InlineAddress(String name, long size, String digest) {
  private static final Pattern FORM =
      Pattern.compile("inline:([\\w.$-]{1,200}):([1-9]\\d{0,9}):([0-9a-f]{64})");

  /** Rejects values that would not form a parsable address. */
  public InlineAddress {
    String text = text(name, size, digest);
    if (!FORM.matcher(text).matches()) {
      throw new IllegalArgumentException(
          "inline test address must be inline:NAME:SIZE:SHA-256, was \"%s\"".formatted(text));
    }
  }

  /** Parses an address. Returns empty if it is not an inline address. */
  public static Optional<InlineAddress> parse(String test) {
    Matcher matcher = FORM.matcher(test);
    return matcher.matches()
        ? Optional.of(
            new InlineAddress(matcher.group(1), Long.parseLong(matcher.group(2)), matcher.group(3)))
        : Optional.empty();
  }

  private static String text(String name, long size, String digest) {
    return "inline:" + name + ":" + size + ":" + digest;
  }

  /** Returns the address as drones get it. */
  @Override
  public String toString() {
    return text(name, size, digest);
  }
}
