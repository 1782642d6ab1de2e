package io.orcastrike.http.internal.exchange;

import io.orcastrike.api.internal.Tokens;
import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.http.internal.encoding.PathTemplate;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.encoding.RequestHead;
import io.orcastrike.http.internal.wire.Origin;
import io.orcastrike.http.internal.wire.WireRequest;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What all calls of a method and a path have in common.
 *
 * <p>Immutable.
 */
public final class Route {
  /** A fragment is never sent. A variable of Gatling is left for the template to reject. */
  private static final Pattern FRAGMENT = Pattern.compile("(?s)#(?!\\{[^\"]).*");

  private final String name;
  private final String method;
  private final Origin origin;
  private final boolean isOwn;
  private final String basePath;
  private final PathTemplate path;
  private final @Nullable String plainTarget;
  private final @Nullable WireRequest plain;

  /** A method and a path, as the author wrote them. */
  public record Key(String method, String path) {}

  /**
   * Reads a method and a path.
   *
   * @param base the URL of the client
   * @param headers the default headers of the client
   * @param secrets masks the test's secrets
   * @throws IllegalArgumentException if one of them cannot be sent
   */
  public Route(
      RequestAddress base, DefaultHeaders headers, Key key, UnaryOperator<String> secrets) {
    HeaderField.requireToken("method", key.method());
    this.method = key.method();
    String written = FRAGMENT.matcher(key.path()).replaceFirst("");
    boolean isUrl = written.startsWith("http://") || written.startsWith("https://");
    int end = isUrl ? endOfOrigin(written) : 0;
    this.origin = isUrl ? RequestAddress.of(written.substring(0, end)).origin() : base.origin();
    this.isOwn = origin.equals(base.origin());
    String rest = written.substring(end);
    boolean isBaseUrl = written.isEmpty() || written.startsWith("?");
    if (isUrl && !rest.startsWith("/")) {
      rest = "/" + rest;
    } else if (isBaseUrl) {
      rest = base.target() + rest;
    }
    String prefix = base.target().replaceFirst("/$", "");
    this.basePath = isUrl || isBaseUrl ? "" : prefix;
    boolean isBelowBase = isOwn && basePath.isEmpty() && rest.startsWith(prefix + "/");
    String shown = isBelowBase ? rest.substring(prefix.length()) : isUrl ? written : rest;
    // A name that loses nothing is left to the engine, which knows whether a threshold has it.
    boolean isWhole =
        (!isUrl || RequestAddress.plainPath(shown).equals(shown))
            && Tokens.find(shown).findAny().isEmpty();
    this.name = method + " " + (isWhole ? shown : nameOf(shown, isUrl, secrets));
    this.path = PathTemplate.of(rest);
    this.plainTarget = path.needsValues() ? null : basePath + path.with();
    this.plain = plainTarget == null ? null : prebuild(plainTarget, headers);
  }

  /** Prebuilds the request for calls that never vary. */
  private WireRequest prebuild(String target, DefaultHeaders headers) {
    RequestHead head = new RequestHead(method, target);
    headers.addTo(head, origin, isOwn, List.of());
    if (hasLength(method)) {
      head.framing(OptionalLong.of(0));
    }
    return head.request(null);
  }

  /** Tells whether this method sends a content length even without a body. */
  public static boolean hasLength(String method) {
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
  public String name() {
    return name;
  }

  /** Returns the name for messages, without the query, which may hold a secret. */
  String call() {
    return RequestAddress.withoutQuery(name);
  }

  /** Returns the path with its placeholders filled in. */
  public String target(Object... values) {
    return values.length == 0 && plainTarget != null ? plainTarget : basePath + path.with(values);
  }

  /** Returns the prebuilt request, with the client's headers, if it has this target; else null. */
  public @Nullable WireRequest plain(String target) {
    return target.equals(plainTarget) ? plain : null;
  }

  /** Tells whether it leads to the origin that the client's credentials are for. */
  boolean isOwn() {
    return isOwn;
  }

  /** Returns the first request of a call. */
  public RedirectStep hop(String target, boolean hasBody) {
    return new RedirectStep(method, new RequestAddress(origin, target), false, hasBody, "", 0);
  }

  /** A URL usually comes from a response, so its query and parameters may hold a session. */
  private static String nameOf(String shown, boolean isUrl, UnaryOperator<String> secrets) {
    String kept = isUrl ? RequestAddress.plainPath(secrets.apply(shown)) : shown;
    return Tokens.maskName(kept, secrets);
  }
}
