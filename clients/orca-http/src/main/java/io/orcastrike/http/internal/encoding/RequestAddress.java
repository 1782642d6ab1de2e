package io.orcastrike.http.internal.encoding;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.internal.Addresses;
import io.orcastrike.api.internal.PercentEncoding;
import io.orcastrike.http.internal.wire.Origin;
import java.net.URI;
import java.nio.charset.Charset;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The URL of a request. Illegal characters, which some servers send, are repaired as in browsers.
 *
 * <p>Immutable.
 *
 * @param target path and query
 */
public record RequestAddress(Origin origin, String target) {
  /** Scheme, authority, path and query, by appendix B of RFC 3986; \ is / as in browsers. */
  private static final Pattern PARTS =
      Pattern.compile(
          "(?s)(?:([^:/\\\\?#]+):)?(?:[/\\\\]{2}([^/\\\\?#]*))?([^?#]*)((?:\\?[^#]*)?)(?:#.*)?");

  /**
   * Parses an absolute URL.
   *
   * @throws IllegalArgumentException if it is not http or https, or has a password in it
   */
  public static RequestAddress of(String url) {
    Matcher parts = parts(url);
    return of(parts.group(1), parts, UTF_8);
  }

  /**
   * Resolves a {@code Location} against this URL (RFC 3986, 5.2.2).
   *
   * @param location the raw header value, one character per byte
   * @throws IllegalArgumentException as {@link #of}
   */
  public RequestAddress resolve(String location) {
    Matcher parts = parts(location);
    if (parts.group(1) != null || parts.group(2) != null) {
      String scheme = parts.group(1) == null ? origin.scheme() : parts.group(1);
      return of(scheme, parts, ISO_8859_1);
    }
    String path = path(parts, ISO_8859_1);
    String query = PercentEncoding.encodeIllegal(parts.group(4), ISO_8859_1);
    String own = withoutQuery(target);
    if (path.isEmpty()) {
      return new RequestAddress(origin, query.isEmpty() ? target : own + query);
    }
    String folder = path.startsWith("/") ? "" : own.substring(0, own.lastIndexOf('/') + 1);
    return new RequestAddress(origin, withoutDots(folder + path) + query);
  }

  private static Matcher parts(String text) {
    Matcher parts = PARTS.matcher(text.strip());
    if (!parts.matches()) {
      throw new IllegalStateException("the URL pattern should match any string");
    }
    return parts;
  }

  private static RequestAddress of(@Nullable String scheme, Matcher parts, Charset charset) {
    String authority = parts.group(2) == null ? "" : parts.group(2);
    if (authority.contains("@")) {
      throw new IllegalArgumentException(
          "URL must not contain credentials; use header(\"Authorization\", ...)");
    }
    Origin origin = Origin.of(scheme, new String(authority.getBytes(charset), UTF_8));
    String query = PercentEncoding.encodeIllegal(parts.group(4), charset);
    return new RequestAddress(origin, withoutDots(path(parts, charset)) + query);
  }

  private static String path(Matcher parts, Charset charset) {
    return PercentEncoding.encodeIllegal(parts.group(3).replace('\\', '/'), charset);
  }

  /** Resolves {@code .} and {@code ..} in a path, never going above the root. */
  private static String withoutDots(String path) {
    Deque<String> kept = new ArrayDeque<>();
    String last = "";
    for (String segment : path.substring(path.startsWith("/") ? 1 : 0).split("/", -1)) {
      last = segment.replace("%2e", ".").replace("%2E", ".");
      if (last.equals("..")) {
        kept.pollLast();
      } else if (!last.equals(".")) {
        kept.add(segment);
      }
    }
    boolean isFolder = last.equals(".") || last.equals("..");
    return "/" + String.join("/", kept) + (isFolder && !kept.isEmpty() ? "/" : "");
  }

  /** Returns the whole URL. */
  public String url() {
    return origin.scheme() + "://" + origin.authority() + target;
  }

  /** Converts to a {@link URI}, percent-encoding characters that it would reject. */
  public URI uri() {
    String path = withoutQuery(target);
    String query = PercentEncoding.encodeIllegal(target.substring(path.length()), UTF_8);
    return URI.create(
        origin.url()
            + (path.replace("[", "%5B").replace("]", "%5D") + query)
                .replaceAll("%(?![0-9a-fA-F]{2})", "%25"));
  }

  /** Returns the path without the parts that may hold a session: query and {@code ;parameters}. */
  public String plainPath() {
    return plainPath(target);
  }

  /** Returns a path or URL without its query and {@code ;parameters}. */
  public static String plainPath(String target) {
    String path = withoutQuery(target);
    return path.contains(";") ? path.replaceAll(";[^/]*", "") : path;
  }

  /**
   * Tells whether this is the page that was asked for. It may have gained TLS or a final slash.
   *
   * @param afterDetour whether other pages led here. A single sign-on may add parameters, but a
   *     direct redirect that adds {@code do=login} leads to another page
   */
  public boolean isPageOf(RequestAddress asked, boolean afterDetour) {
    String path = plainPath();
    String wanted = asked.plainPath();
    return (origin.equals(asked.origin) || origin.isUpgradeOf(asked.origin))
        && (path.equals(wanted) || path.equals(wanted + "/"))
        && (afterDetour ? query().startsWith(asked.query()) : query().equals(asked.query()));
  }

  /** Tells whether this path continues another, as {@code /docs/intro} does {@code /docs}. */
  public boolean isBelow(RequestAddress other) {
    String folder = other.plainPath();
    return origin.equals(other.origin)
        && plainPath().startsWith(folder.endsWith("/") ? folder : folder + "/");
  }

  private String query() {
    return target.substring(withoutQuery(target).length());
  }

  /** Returns a path with more parameters in its query. */
  public static String withQuery(String target, CharSequence parameters) {
    return target + (target.indexOf('?') < 0 ? '?' : '&') + parameters;
  }

  public static String withoutQuery(String target) {
    int query = target.indexOf('?');
    return query < 0 ? target : target.substring(0, query);
  }

  /** Returns a URL or path for messages, without the parts that may hold secrets. */
  public static String shown(String url) {
    return HeaderField.quoted(Addresses.shown(url));
  }
}
