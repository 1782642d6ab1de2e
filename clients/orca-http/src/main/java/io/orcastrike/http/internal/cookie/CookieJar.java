package io.orcastrike.http.internal.cookie;

import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.wire.Origin;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The cookies of one user.
 *
 * <p>Safe for use by many threads.
 */
public final class CookieJar {
  /** Above this limit, a cookie is evicted. */
  static final int MAX_COOKIES = 200;

  /** The limit for a name and its value together (RFC 6265bis), and for a path. */
  static final int MAX_LENGTH = 4_096;

  private static final int USUAL_LENGTH = 48;

  private final InstantSource time;

  /** Those with longer paths come first (RFC 6265, 5.4). Never changed, but replaced. */
  private volatile List<Cookie> cookies = List.of();

  public CookieJar(InstantSource time) {
    this.time = time;
  }

  /**
   * Stores the cookies that a response sets.
   *
   * @param notes is told why a cookie is dropped
   */
  public synchronized void store(RequestAddress from, List<String> fields, Consumer<String> notes) {
    Instant now = time.instant();
    List<Cookie> kept = new ArrayList<>(cookies);
    for (String field : fields) {
      new CookieParser(from, now).read(field, notes).ifPresent(cookie -> put(kept, cookie, now));
    }
    cookies = List.copyOf(kept);
  }

  /**
   * Sets a cookie for all paths of a host, in place of those of that name that the host gets.
   *
   * @throws IllegalArgumentException if the name or the value cannot be sent
   */
  public synchronized void set(Origin origin, String name, String value) {
    HeaderField.requireToken("cookie name", name);
    if (value.contains(";") || !CookieParser.isSendable(value)) {
      // Omit the value: it may be a secret.
      throw new IllegalArgumentException(
          "value of cookie %s must be ISO-8859-1 without semicolons or control characters; encode it first"
              .formatted(name));
    }
    List<Cookie> kept = new ArrayList<>(cookies);
    kept.removeIf(each -> each.name().equals(name) && each.belongsTo(origin.host(), each.path()));
    put(kept, new Cookie(name, value, origin.host(), true, "/", false, null), time.instant());
    cookies = List.copyOf(kept);
  }

  /** Joins two values of {@code Cookie}. Where names are equal, only the written cookie is kept. */
  public static String merge(@Nullable String stored, String written) {
    if (stored == null) {
      return written;
    }
    List<String> names = Stream.of(written.split(";", -1)).map(CookieJar::name).toList();
    Stream<String> others =
        Stream.of(stored.split("; ", -1)).filter(each -> !names.contains(name(each)));
    return Stream.concat(others, Stream.of(written))
        .filter(each -> !each.isBlank())
        .collect(Collectors.joining("; "));
  }

  private static String name(String pair) {
    return pair.split("=", 2)[0].strip();
  }

  private static void put(List<Cookie> kept, Cookie cookie, Instant now) {
    kept.removeIf(cookie::isSame);
    if (cookie.isExpired(now)) {
      return;
    }
    if (kept.size() == MAX_COOKIES) {
      kept.removeFirst();
    }
    int place = kept.size();
    while (place > 0 && kept.get(place - 1).path().length() < cookie.path().length()) {
      place--;
    }
    kept.add(place, cookie);
  }

  /**
   * Returns the value of {@code Cookie} for a request; null: there is none.
   *
   * @param notes is told of a cookie that is left out only because the request does not use TLS
   */
  @Nullable
  public String header(RequestAddress to, Consumer<String> notes) {
    List<Cookie> kept = cookies;
    if (kept.isEmpty()) {
      return null;
    }
    Instant now = time.instant();
    Origin origin = to.origin();
    String host = Cookie.lower(origin.host());
    String path = RequestAddress.withoutQuery(to.target());
    StringBuilder header = new StringBuilder(USUAL_LENGTH * kept.size());
    for (Cookie cookie : kept) {
      if (cookie.isExpired(now) || !cookie.belongsTo(host, path)) {
        continue;
      }
      if (cookie.isSecure() && !Cookie.isTrusted(origin)) {
        notes.accept(
            "cookie " + HeaderField.quoted(cookie.name()) + " not sent: " + Cookie.NEEDS_TLS);
      } else {
        header.append(header.isEmpty() ? "" : "; ");
        header.append(cookie.name()).append('=').append(cookie.value());
      }
    }
    return header.isEmpty() ? null : header.toString();
  }

  /**
   * Returns the values by name. If cookies share a name, those that the target gets come first, and
   * then the longer path wins.
   */
  public Map<String, String> values(Origin target) {
    Map<String, String> values = new TreeMap<>();
    cookies.stream()
        .filter(cookie -> !cookie.isExpired(time.instant()))
        .sorted(Comparator.comparing(cookie -> !cookie.belongsTo(target.host(), cookie.path())))
        .forEach(cookie -> values.putIfAbsent(cookie.name(), cookie.value()));
    return values;
  }

  public synchronized void clear() {
    cookies = List.of();
  }
}
