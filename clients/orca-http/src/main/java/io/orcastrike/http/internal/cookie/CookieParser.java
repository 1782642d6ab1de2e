package io.orcastrike.http.internal.cookie;

import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads {@code Set-Cookie} as browsers do (RFC 6265, 5.2), for the host and path that sent it. */
final class CookieParser {
  private final String host;
  private final String requestPath;
  private final Instant now;

  private String domain;
  private boolean hostOnly = true;
  private String path;
  private boolean hasRootPath;
  private boolean secure;
  private @Nullable Instant expires;
  private @Nullable Instant maxAge;

  CookieParser(String host, String requestPath, Instant now) {
    this.host = host;
    this.requestPath = requestPath;
    this.now = now;
    this.domain = host;
    this.path = defaultPath();
  }

  /** Returns the cookie; empty if it is invalid or the host may not set it. */
  Optional<Cookie> read(String field) {
    String[] pieces = field.split(";", -1);
    int equals = pieces[0].indexOf('=');
    if (equals < 0) {
      return Optional.empty();
    }
    String name = pieces[0].substring(0, equals).strip();
    String value = pieces[0].substring(equals + 1).strip();
    for (int i = 1; i < pieces.length; i++) {
      String[] attribute = pieces[i].split("=", 2);
      attribute(
          Cookie.lower(attribute[0].strip()), attribute.length < 2 ? "" : attribute[1].strip());
    }
    if (name.isEmpty()
        || !isSendable(name)
        || !isSendable(value)
        || !isAllowed()
        || !fitsPrefix(Cookie.lower(name))) {
      return Optional.empty();
    }
    hostOnly = hostOnly || PublicSuffixes.contains(domain); // the host itself may be a suffix
    Instant expiry = maxAge == null ? expires : maxAge;
    return Optional.of(new Cookie(name, value, domain, hostOnly, path, secure, expiry));
  }

  private void attribute(String name, String value) {
    switch (name) {
      case "secure" -> secure = true;
      case "path" -> {
        path = value.startsWith("/") ? value : defaultPath();
        hasRootPath = value.equals("/");
      }
      case "domain" -> domain(Cookie.lower(value));
      case "max-age" -> maxAge(value);
      case "expires" -> expires = CookieDate.of(value);
      default -> {} // ignore HttpOnly, SameSite and unknown attributes
    }
  }

  private void domain(String value) {
    String plain = value.startsWith(".") ? value.substring(1) : value;
    if (!plain.isEmpty()) {
      domain = plain;
      hostOnly = false;
    }
  }

  /** A host may set cookies for itself and its parent domains, but not for a public suffix. */
  private boolean isAllowed() {
    return host.equals(domain)
        || (Cookie.isWithin(host, domain) && !PublicSuffixes.contains(domain));
  }

  /** Applies the rules for cookie name prefixes in RFC 6265bis. */
  private boolean fitsPrefix(String name) {
    return name.startsWith("__host-")
        ? secure && hostOnly && hasRootPath
        : secure || !name.startsWith("__secure-");
  }

  /** Parses {@code Max-Age}, ignoring non-numeric values. */
  private void maxAge(String value) {
    if (value.matches("-\\d+|0+")) {
      maxAge = Instant.EPOCH;
    } else if (value.matches("\\d+")) {
      maxAge = now.plusSeconds(value.length() > 9 ? Integer.MAX_VALUE : Long.parseLong(value));
    }
  }

  /** The folder of the request's path. */
  private String defaultPath() {
    int slash = requestPath.lastIndexOf('/');
    return slash <= 0 ? "/" : requestPath.substring(0, slash);
  }

  static boolean isSendable(String text) {
    return text.chars().allMatch(c -> c == '\t' || (c >= ' ' && c != 0x7f && c <= 0xff));
  }
}
