package io.orcastrike.http.internal.exchange;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.internal.PercentEncoding;
import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.upgrade.Upgrade;
import io.orcastrike.http.internal.wire.Timeouts;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A request, without what the user's session adds to it: default headers and cookies.
 *
 * <p>Immutable.
 *
 * @param upgrade null unless it asks for another protocol
 * @param mask takes the call's tokens out of the texts about it
 */
public record Request(
    Route route,
    RedirectStep hop,
    List<HeaderField> headers,
    @Nullable CallBody body,
    Timeouts timeouts,
    @Nullable Upgrade upgrade,
    TokenMask mask) {

  /** Returns the path and the query. */
  public String target() {
    return hop.address().target();
  }

  /** Returns the method and the path as the author wrote them, for messages. */
  public String call() {
    return mask.withoutKnown(route.call());
  }

  /** Returns the value of a header; null if there is none. */
  public @Nullable String header(String name) {
    return DefaultHeaders.first(headers, name);
  }

  /** Returns the body as text, or the parts of a form, if they are in memory and are wanted. */
  public Stream<String> texts(Predicate<CallBody.Bytes> isWanted) {
    return (body instanceof CallBody.Multipart form
            ? form.pieces().stream()
            : Stream.ofNullable(body))
        .map(
            each ->
                each instanceof CallBody.Bytes it && isWanted.test(it)
                    ? new String(it.content(), UTF_8)
                    : "");
  }

  /** Tells whether it goes to the origin that the client's credentials are for. */
  public boolean getsCredentials() {
    return route.isOwn() && !hop.isCrossOrigin();
  }

  /** Returns a copy with a header in place of all that have its name; null only removes them. */
  public Request withHeader(String name, @Nullable String value) {
    List<HeaderField> changed = new ArrayList<>(headers);
    changed.removeIf(field -> field.is(name));
    if (value != null) {
      changed.add(new HeaderField(name, value));
    }
    return new Request(route, hop, changed, body, timeouts, upgrade, mask);
  }

  /** Returns a copy with one more parameter in its query. */
  public Request withParameter(String name, String value) {
    String query = PercentEncoding.encode(name) + "=" + PercentEncoding.encode(value);
    RedirectStep to = hop.to(RequestAddress.withQuery(target(), query));
    return new Request(route, to, headers, body, timeouts, upgrade, mask);
  }

  /** Returns a copy with one token in place of another, in its address and its headers. */
  public Request replacing(String token, String other) {
    String target =
        Stream.of(target().split(Pattern.quote(PercentEncoding.encode(token)), -1))
            .map(between -> between.replace(token, other))
            .collect(Collectors.joining(PercentEncoding.encode(other)));
    List<HeaderField> changed = headers.stream().map(each -> each.replacing(token, other)).toList();
    return new Request(route, hop.to(target), changed, body, timeouts, upgrade, mask);
  }

  public Request withMask(TokenMask other) {
    return new Request(route, hop, headers, body, timeouts, upgrade, other);
  }

  /** Returns the next request. Another origin gets only harmless headers and those of the body. */
  public Request redirectedTo(RedirectStep next) {
    boolean losesBody = body != null && !next.hasBody();
    List<HeaderField> kept =
        headers.stream()
            .filter(field -> !(losesBody && field.is("Origin"))) // as in browsers
            .filter(
                field ->
                    field.describesBody()
                        ? !losesBody
                        : !next.isCrossOrigin() || field.isSafeForAnyOrigin())
            .toList();
    return new Request(
        route, next, kept, losesBody ? null : body, timeouts, upgrade, mask.after(next));
  }
}
