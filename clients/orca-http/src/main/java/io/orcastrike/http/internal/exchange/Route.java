package io.orcastrike.http;

import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.http.internal.encoding.PathTemplate;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.encoding.RequestHead;
import io.orcastrike.http.internal.wire.Origin;
import io.orcastrike.http.internal.wire.WireRequest;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What all calls of a method and a path have in common.
 *
 * <p>Immutable.
 */
final class Route {
  /** A fragment is never sent. A variable of Gatling is left for the template to reject. */
  private static final Pattern FRAGMENT = Pattern.compile("(?s)#(?!\\{).*");

  private final String name;
  private final String method;
  private final Origin origin;
  private final boolean isOwn;
  private final String basePath;
  private final PathTemplate path;
  private final @Nullable WireRequest plain;

  /** A method and a path, as the author wrote them. */
  record Key(String method, String path) {}

  /**
   * Reads a method and a path.
   *
   * @throws IllegalArgumentException if one of them cannot be sent
   */
  Route(HttpSettings settings, Key key) {
    HeaderField.requireToken("method", key.method());
    this.method = key.method();
    String written = FRAGMENT.matcher(key.path()).replaceFirst("");
    boolean isUrl = written.startsWith("http://") || written.startsWith("https://");
    int end = isUrl ? endOfOrigin(written) : 0;
    this.origin = isUrl ? RequestAddress.of(written.substring(0, end)).origin() : settings.origin();
    this.isOwn = origin.equals(settings.origin());
    String rest = written.substring(end);
    boolean isBaseUrl = written.isEmpty() || written.startsWith("?");
    if (isUrl && !rest.startsWith("/")) {
      rest = "/" + rest;
    } else if (isBaseUrl) {
      rest = settings.path() + rest;
    }
    String base = settings.basePath();
    this.basePath = isUrl || isBaseUrl ? "" : base;
    boolean isBelowBase = isOwn && basePath.isEmpty() && rest.startsWith(base + "/");
    String shown = isBelowBase ? rest.substring(base.length()) : isUrl ? written : rest;
    // A URL usually comes from a response, so its query and parameters may hold a session.
    this.name = method + " " + (isUrl ? new RequestAddress(origin, shown).plainPath() : shown);
    this.path = PathTemplate.of(rest);
    this.plain = path.hasPlaceholders() ? null : plain(settings);
  }

  /** Prebuilds the request for calls that never vary. */
  private WireRequest plain(HttpSettings settings) {
    RequestHead head = new RequestHead(method, target());
    settings.headers().addTo(head, origin, isOwn, List.of());
    if (hasLength(method)) {
      head.framing(OptionalLong.of(0));
    }
    return head.request(null);
  }

  /** Tells whether this method sends a content length even without a body. */
  static boolean hasLength(String method) {
    return method.equals("POST") || method.equals("PUT") || method.equals("PATCH");
  }

  private static int endOfOrigin(String url) {
    int from = url.indexOf("://") + "://".length();
    while (from < url.length() && "/?#{".indexOf(url.charAt(from)) < 0) {
      from++;
    }
    return from;
  }

  /** Returns the method and the path as written, without the base URL or the query of a link. */
  String name() {
    return name;
  }

  /** Returns the name for messages, without the query, which may hold a secret. */
  String call() {
    return RequestAddress.withoutQuery(name);
  }

  /** Returns the path with its placeholders filled in. */
  String target(Object... values) {
    return basePath + path.with(values);
  }

  /** Returns the prebuilt request for calls that add nothing; null if the path has placeholders. */
  @Nullable WireRequest plain() {
    return plain;
  }

  /** Tells whether it leads to the origin that the client's credentials are for. */
  boolean isOwn() {
    return isOwn;
  }

  /** Returns the first request of a call. */
  RedirectStep hop(String target, boolean hasBody) {
    return new RedirectStep(method, new RequestAddress(origin, target), false, hasBody, "", false);
  }
}
