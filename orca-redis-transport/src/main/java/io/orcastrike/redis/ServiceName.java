package io.orcastrike.redis;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A DNS SRV name, such as {@code _redis._tcp.02.orca}.
 *
 * @param text the full name, without a trailing dot
 */
record ServiceName(String text) {
  private static final int MAX_LENGTH = 253;
  private static final Pattern FORM =
      Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_-]{0,62}(?:\\.[A-Za-z0-9_][A-Za-z0-9_-]{0,62})*");

  /** Parses a name, prepending {@code _redis._tcp.} unless it starts with an underscore. */
  static Optional<ServiceName> of(String text) {
    String plain = text.endsWith(".") ? text.substring(0, text.length() - 1) : text;
    String whole = plain.startsWith("_") ? plain : "_redis._tcp." + plain;
    return FORM.matcher(plain).matches() && whole.length() <= MAX_LENGTH
        ? Optional.of(new ServiceName(whole))
        : Optional.empty();
  }

  @Override
  public String toString() {
    return text;
  }
}
