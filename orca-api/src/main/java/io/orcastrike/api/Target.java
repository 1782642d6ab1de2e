package io.orcastrike.api;

import io.orcastrike.api.internal.Addresses;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Where a test sends its load: a host and a port.
 *
 * <p>Immutable. Hosts are normalized for comparison: lower case, no trailing dot, IPv6 addresses in
 * one canonical form.
 *
 * @param host a name or an address; IPv6 without brackets
 * @param port 1 to 65,535
 */
public record Target(String host, int port) {
  private static final Pattern FORM =
      Pattern.compile(
          "(?:(\\w[\\w+.-]*)://)?(?:\\[([^]]*)]|([^:/?#@\\[\\]]*))(?::(\\d{1,5}))?(/.*)?");
  private static final Pattern NAME = Pattern.compile("[a-z0-9_-]+(\\.[a-z0-9_-]+)*");

  /**
   * Validates host and port, and normalizes the host.
   *
   * @throws IllegalArgumentException if either is invalid
   */
  public Target {
    host = host.contains(":") ? canonical(host) : host.toLowerCase(Locale.ROOT);
    host = host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
    if (!host.contains(":") && !NAME.matcher(host).matches()) {
      throw new IllegalArgumentException(
          "target host must be a host name or IP address, was \"%s\"".formatted(host));
    }
    if (port < 1 || port > 65_535) {
      throw new IllegalArgumentException(
          "target port must be between 1 and 65535, was %s (host %s)".formatted(port, host));
    }
  }

  /**
   * Parses {@code host:port} or a URL. Only a URL's scheme, host and port are used.
   *
   * @throws IllegalArgumentException if it is neither
   */
  public static Target of(String text) {
    Matcher parts = FORM.matcher(text);
    if (parts.matches() && (parts.group(1) != null || parts.group(5) == null)) {
      String port = parts.group(4) == null ? portOf(parts.group(1)) : parts.group(4);
      if (!port.isEmpty()) {
        String host = parts.group(2) == null ? parts.group(3) : parts.group(2);
        return new Target(host, Integer.parseInt(port));
      }
    }
    throw new IllegalArgumentException(
        "target must be a URL such as https://shop.example, or host:port, was \"%s\""
            .formatted(Addresses.rejected(text)));
  }

  private static String portOf(@Nullable String scheme) {
    return switch (scheme == null ? "" : scheme.toLowerCase(Locale.ROOT)) {
      case "http", "ws" -> "80";
      case "https", "wss" -> "443";
      default -> "";
    };
  }

  /** Normalizes an IPv6 address. A host with a colon causes no DNS lookup. */
  private static String canonical(String address) {
    try {
      return InetAddress.getByName(address).getHostAddress();
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException(
          "target host must be a host name or IP address, was \"%s\"".formatted(address), e);
    }
  }

  /** Returns {@code host:port}, with an IPv6 address in brackets. */
  @Override
  public String toString() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }
}
