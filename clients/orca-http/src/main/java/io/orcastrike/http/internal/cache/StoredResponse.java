package io.orcastrike.http.internal.cache;

import io.orcastrike.http.internal.cookie.CookieDate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A response in a private cache, by RFC 9111.
 *
 * <p>Immutable.
 */
public final class StoredResponse {
  private static final List<String> KEPT =
      List.of("Cache-Control", "Pragma", "Expires", "ETag", "Last-Modified", "Vary", "Location");
  private static final Pattern DIRECTIVE =
      Pattern.compile("([^\\s,=]+)(?:=(?:\"([^\"]*)\"|([^\\s,]*)))?");

  /** The statuses that may be stored without an explicit lifetime (RFC 9110, 15.1). */
  private static final Set<Integer> CACHEABLE =
      Set.of(200, 203, 204, 300, 301, 308, 404, 405, 410, 414, 501);

  private static final Duration FOREVER = Duration.ofSeconds(Integer.MAX_VALUE);

  private final int status;
  private final Map<String, String> fields;
  private final @Nullable String cookies;
  private final Instant freshUntil;

  /**
   * Reads a response.
   *
   * @param headers returns the values of a header field
   * @param stale the response that the request asked to validate, which a 304 updates; or null
   * @param cookies the request's {@code Cookie} header
   */
  public StoredResponse(
      int status,
      Function<String, List<String>> headers,
      @Nullable StoredResponse stale,
      @Nullable String cookies,
      Instant now) {
    StoredResponse validated = status == 304 ? stale : null;
    Map<String, String> kept = new HashMap<>(validated == null ? Map.of() : validated.fields);
    for (String name : KEPT) {
      List<String> values = headers.apply(name);
      if (!values.isEmpty()) {
        boolean isList = name.equals("Cache-Control") || name.equals("Vary");
        kept.put(name, isList ? String.join(",", values) : values.getFirst());
      }
    }
    this.status = validated == null ? status : validated.status;
    this.fields = Map.copyOf(kept);
    this.cookies = variesByCookie() ? cookies : null;
    Instant date =
        Objects.requireNonNullElse(CookieDate.of(String.join(",", headers.apply("Date"))), now);
    // Section 4.2.3: it was created at its Date, or earlier if Age says so.
    Instant byAge = now.minus(seconds(String.join(",", headers.apply("Age"))));
    this.freshUntil = (date.isBefore(byAge) ? date : byAge).plus(lifetime(date));
  }

  /**
   * Section 4.2.1, and the usual heuristic of section 4.2.2: a tenth of the time since it changed.
   */
  private Duration lifetime(Instant date) {
    Map<String, String> control = directives("Cache-Control");
    if (control.containsKey("no-cache")
        || (control.isEmpty() && directives("Pragma").containsKey("no-cache"))) {
      return Duration.ZERO;
    }
    String maxAge = control.get("max-age");
    if (maxAge != null) {
      return seconds(maxAge);
    }
    if (fields.containsKey("Expires")) {
      return Duration.between(date, date("Expires", date));
    }
    if (!CACHEABLE.contains(status) || control.containsKey("must-revalidate")) {
      return Duration.ZERO;
    }
    boolean isPermanent = status == 301 || status == 308;
    return isPermanent
        ? FOREVER
        : Duration.between(date("Last-Modified", date), date).dividedBy(10);
  }

  private Instant date(String field, Instant ifInvalid) {
    return Objects.requireNonNullElse(CookieDate.of(fields.getOrDefault(field, "")), ifInvalid);
  }

  private static Duration seconds(String text) {
    if (!text.matches("\\d+")) {
      return Duration.ZERO;
    }
    return text.length() > 9 ? FOREVER : Duration.ofSeconds(Long.parseLong(text));
  }

  private Map<String, String> directives(String field) {
    Map<String, String> directives = new HashMap<>();
    Matcher each = DIRECTIVE.matcher(fields.getOrDefault(field, "").toLowerCase(Locale.ROOT));
    while (each.find()) {
      String value = each.group(2) == null ? each.group(3) : each.group(2);
      // no-cache="field" restricts only that header field.
      if (value == null || !each.group(1).equals("no-cache")) {
        directives.putIfAbsent(each.group(1), value == null ? "" : value);
      }
    }
    return directives;
  }

  boolean isStorable() {
    return (CACHEABLE.contains(status) || status == 302 || status == 307)
        && !directives("Cache-Control").containsKey("no-store")
        && !directives("Vary").containsKey("*");
  }

  boolean matches(@Nullable String requestCookies) {
    return Objects.equals(cookies, requestCookies) || !variesByCookie();
  }

  private boolean variesByCookie() {
    return fields.containsKey("Vary") && directives("Vary").containsKey("cookie");
  }

  /** Returns how many characters it holds. */
  int length() {
    return fields.values().stream().mapToInt(String::length).sum()
        + (cookies == null ? 0 : cookies.length());
  }

  /** Tells whether it may be used without asking the server. */
  public boolean isFresh(Instant now) {
    return now.isBefore(freshUntil);
  }

  /** Passes on the header fields that ask whether it is still valid. */
  public void conditions(BiConsumer<String, String> header) {
    String tag = fields.get("ETag");
    String modified = fields.get("Last-Modified");
    if (status == 200 && tag != null) {
      header.accept("If-None-Match", tag);
    }
    if (status == 200 && modified != null) {
      header.accept("If-Modified-Since", modified);
    }
  }

  public int status() {
    return status;
  }

  public @Nullable String location() {
    return fields.get("Location");
  }
}
