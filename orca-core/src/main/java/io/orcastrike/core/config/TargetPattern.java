package io.orcastrike.core.config;

import io.orcastrike.api.Target;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A pattern that matches a host or its subdomains, on one port or any.
 *
 * <p>Immutable.
 *
 * @param host normalized as in {@link Target}
 * @param below whether to match subdomains instead of the host itself
 * @param port 0: any
 */
record TargetPattern(String host, boolean below, int port) {
  private static final Pattern FORM =
      Pattern.compile("(\\*\\.)?(?:\\[([^]]+)]|([^:\\[\\]*]+))(?::(\\d{1,5}))?");
  private static final Pattern IPV4 = Pattern.compile("[0-9.]+");

  /**
   * Parses {@code host} or {@code host:port}, with an optional {@code *.} prefix. IPv6 addresses go
   * in brackets.
   *
   * @throws IllegalArgumentException if the text has another form
   */
  static TargetPattern of(String text) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches() || (parts.group(1) != null && isAddress(parts))) {
      throw new IllegalArgumentException(
          "allowed target must be host or host:port, such as shop.example or"
              + " *.test.example:443, was \"%s\"".formatted(text));
    }
    String host = parts.group(2) == null ? parts.group(3) : parts.group(2);
    boolean anyPort = parts.group(4) == null;
    // Let Target normalize the host, so that both use the same form.
    Target named = new Target(host, anyPort ? 1 : Integer.parseInt(parts.group(4)));
    return new TargetPattern(named.host(), parts.group(1) != null, anyPort ? 0 : named.port());
  }

  private static boolean isAddress(Matcher parts) {
    return parts.group(2) != null || IPV4.matcher(parts.group(3)).matches();
  }

  boolean permits(Target target) {
    boolean isHost = below ? target.host().endsWith("." + host) : target.host().equals(host);
    return isHost && (port == 0 || port == target.port());
  }

  /** Returns the pattern in the form that {@link #of} parses. */
  @Override
  public String toString() {
    return (below ? "*." : "")
        + (host.contains(":") ? "[" + host + "]" : host)
        + (port == 0 ? "" : ":" + port);
  }
}
