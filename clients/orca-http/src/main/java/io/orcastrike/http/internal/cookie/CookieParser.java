package io.orcastrike.http.internal.cookie;

import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.wire.Origin;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads {@code Set-Cookie} as browsers do (RFC 6265, 5.2), for the host and path that sent it. */
final class CookieParser {
  private static final Pattern NOT_POSITIVE = Pattern.compile("-\\d+|0+");
  private static final Pattern DIGITS = Pattern.compile("\\d+");

  private final Origin origin;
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

  CookieParser(RequestAddress from, Instant now) {
    this.origin = from.origin();
    this.host = Cookie.lower(origin.host());
    this.requestPath = RequestAddress.withoutQuery(from.target());
    this.now = now;
    this.domain = host;
    this.path = defaultPath();
  }

  /** Returns the cookie. If it is invalid or the host may not set it, notes why instead. */
  Optional<Cookie> read(String field, Consumer<String> notes) {
    String[] pieces = field.split(";", -1);
    int equals = pieces[0].indexOf('=');
    String name = pieces[0].substring(0, Math.max(0, equals)).strip();
    String value = pieces[0].substring(equals + 1).strip();
    for (int i = 1; i < pieces.length; i++) {
      String[] attribute = pieces[i].split("=", 2);
      attribute(
          Cookie.lower(attribute[0].strip()), attribute.length < 2 ? "" : attribute[1].strip());
    }
    String fault = fault(name, value);
    if (fault != null) {
      notes.accept("cookie " + HeaderField.quoted(name) + " dropped: " + fault);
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

  /**
   * Returns why a browser would drop the cookie, or null. The prefixes are those of RFC 6265bis.
   */
  private @Nullable String fault(String name, String value) {
    if (name.length() + value.length() > CookieJar.MAX_LENGTH) { // a character is a byte here
      return "its name and value exceed 4,096 bytes";
    }
    if (path.length() > CookieJar.MAX_LENGTH) { // it may be the request's path
      return "its path exceeds 4,096 bytes";
    }
    if (name.isEmpty() || !isSendable(name) || !isSendable(value)) {
      return "it has no name, or has control characters";
    }
    if (!Cookie.isWithin(host, domain)) {
      return "its Domain does not include " + host;
    }
    if (!host.equals(domain) && PublicSuffixes.contains(domain)) {
      return "its Domain is a public suffix";
    }
    if (Cookie.lower(name).startsWith("__host-") && !(secure && hostOnly && hasRootPath)) {
      return "its prefix requires Secure, Path=/ and no Domain";
    }
    if (Cookie.lower(name).startsWith("__secure-") && !secure) {
      return "its prefix requires Secure";
    }
    return secure && !Cookie.isTrusted(origin) ? Cookie.NEEDS_TLS : null;
  }

  /** Parses {@code Max-Age}, ignoring non-numeric values. */
  private void maxAge(String value) {
    if (NOT_POSITIVE.matcher(value).matches()) {
      maxAge = Instant.EPOCH;
    } else if (DIGITS.matcher(value).matches()) {
      maxAge = now.plusSeconds(value.length() > 9 ? Integer.MAX_VALUE : Long.parseLong(value));
    }
  }

  /** The folder of the request's path. */
  private String defaultPath() {
    int slash = requestPath.lastIndexOf('/');
    return slash <= 0 ? "/" : requestPath.substring(0, slash);
  }

  static boolean isSendable(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if ((c < ' ' && c != '\t') || c == 0x7f || c > 0xff) {
        return false;
      }
    }
    return true;
  }
}
