package io.orcastrike.http.internal.wire;

import java.net.IDN;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Where to connect: a scheme, a host and a port.
 *
 * <p>Immutable.
 *
 * @param secure whether TLS is used
 * @param host a name or an address in lower case; IPv6 without brackets
 * @param port 1 to 65,535
 */
public record Origin(boolean secure, String host, int port) {
  private static final int HTTP = 80;
  private static final int HTTPS = 443;

  /** The longest name in DNS, with its final dot. */
  private static final int MAX_NAME = 254;

  private static final Pattern AUTHORITY =
      Pattern.compile("(?:\\[([0-9a-fA-F:.]{1,45})]|([^:]+)):?(\\d{0,5})");
  private static final Pattern NAME = Pattern.compile("[\\w-]{1,63}(\\.[\\w-]{1,63})*\\.?");

  /** Checks the parts. */
  public Origin {
    if (host.isEmpty()) {
      throw new IllegalArgumentException("host must not be empty");
    }
    if (port < 1 || port > 65_535) {
      throw new IllegalArgumentException(
          "port must be 1 to 65535, was %s (host %s)".formatted(port, host));
    }
    host = host.toLowerCase(Locale.ROOT);
  }

  /**
   * Returns the origin of a URL.
   *
   * @param scheme case-insensitive; null if missing
   * @param authority such as {@code shop.example:8080}; may be internationalized
   * @throws IllegalArgumentException if it is not a valid HTTP or HTTPS origin
   */
  public static Origin of(@Nullable String scheme, String authority) {
    boolean secure = "https".equalsIgnoreCase(scheme);
    if (!secure && !"http".equalsIgnoreCase(scheme)) {
      throw new IllegalArgumentException("URL must start with http:// or https://");
    }
    Matcher parts = AUTHORITY.matcher(authority);
    String host =
        parts.matches() ? parts.group(1) == null ? name(parts.group(2)) : parts.group(1) : "";
    if (host.isEmpty()) {
      throw new IllegalArgumentException("URL must have a host and an optional port");
    }
    String port = parts.group(3);
    return new Origin(
        secure, host, port.isEmpty() ? secure ? HTTPS : HTTP : Integer.parseInt(port));
  }

  /**
   * Returns a host name as an origin has it.
   *
   * @throws IllegalArgumentException if it is not a valid name
   */
  public static String hostName(String host) {
    String name = name(host);
    if (name.isEmpty()) {
      throw new IllegalArgumentException(
          "host must be a name without a port, such as shop.example, was \"%s\"".formatted(host));
    }
    return name.toLowerCase(Locale.ROOT);
  }

  /** Returns the host's ASCII form for DNS; empty if it is invalid. */
  private static String name(String host) {
    if (isName(host)) {
      return host; // IDN is slow to load its tables
    }
    try {
      String name = IDN.toASCII(host);
      return isName(name) ? name : "";
    } catch (IllegalArgumentException _) {
      return "";
    }
  }

  /** Checks the length first, since the pattern needs stack for each label. */
  private static boolean isName(String host) {
    return host.length() <= MAX_NAME && NAME.matcher(host).matches();
  }

  /** Tells whether this is the HTTPS version of the given origin, both on default ports. */
  public boolean isUpgradeOf(Origin plain) {
    return secure && port == HTTPS && plain.equals(new Origin(false, host, HTTP));
  }

  /** Tells whether the host is a name, and not an address. */
  public boolean isNamed() {
    return !host.contains(":") && !host.matches("[\\d.]+");
  }

  /** Returns {@code http} or {@code https}. */
  public String scheme() {
    return secure ? "https" : "http";
  }

  /** Returns the value of the {@code Host} header, which omits a default port. */
  public String authority() {
    return port == (secure ? HTTPS : HTTP) ? bracketed() : bracketed() + ":" + port;
  }

  /** Returns scheme and authority, such as {@code https://shop.example}. */
  public String url() {
    return scheme() + "://" + authority();
  }

  /** Returns host and port, for messages. */
  @Override
  public String toString() {
    return bracketed() + ":" + port;
  }

  private String bracketed() {
    return host.indexOf(':') < 0 ? host : "[" + host + "]";
  }
}
