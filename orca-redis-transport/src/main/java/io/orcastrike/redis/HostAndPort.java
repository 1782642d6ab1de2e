package io.orcastrike.redis;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The host and port of a server.
 *
 * @param name without brackets
 */
record HostAndPort(String name, int port) {
  private static final Pattern FORM =
      Pattern.compile("(?:\\[([0-9a-fA-F:.]+)]|([^:,\\[\\]\\s]+))(?::(\\d{1,5}))?");

  /** Parses {@code name[:port]}. An IPv6 address must be in brackets. */
  static Optional<HostAndPort> of(String text, int defaultPort) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    String name = parts.group(1) != null ? parts.group(1) : parts.group(2);
    int port = parts.group(3) == null ? defaultPort : Integer.parseInt(parts.group(3));
    return port < 1 || port > 65_535 ? Optional.empty() : Optional.of(new HostAndPort(name, port));
  }

  @Override
  public String toString() {
    return (name.contains(":") ? "[" + name + "]" : name) + ":" + port;
  }
}
