package io.orcastrike.importer;

import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The part of a recording that a test must replay.
 *
 * @param exchanges without redirects, which a test follows by itself
 * @param leftOut the number of omitted exchanges, by kind
 * @param isSanitized whether it lacks cookies and tokens, which Chrome omits by default
 */
record Visit(List<Exchange> exchanges, Map<String, Integer> leftOut, boolean isSanitized) {
  private static final Pattern TOKEN =
      Pattern.compile("\"(?:access_?)?token\"\\s*:\\s*\"([^\"]{16,})\"", Pattern.CASE_INSENSITIVE);

  /** The cookies that scripts copy into these headers: of Spring and Angular, Django, Tornado. */
  private static final Map<String, String> CSRF_COOKIES =
      Map.of("X-XSRF-TOKEN", "XSRF-TOKEN", "X-CSRFToken", "csrftoken", "X-XSRFToken", "_xsrf");

  /**
   * Extracts a visit from a recording. Drops images, scripts, and hosts that served no page (a
   * login page counts).
   *
   * @param hosts further hosts to keep
   */
  static Visit of(List<Exchange> recorded, Collection<String> hosts) {
    Map<String, Integer> leftOut = new TreeMap<>();
    List<String> pages = recorded.stream().filter(Exchange::isPage).map(Exchange::origin).toList();
    List<Exchange> kept = new ArrayList<>();
    for (Exchange each : recorded) {
      int redirected = kept.size() - 1; // other calls may have begun meanwhile
      while (redirected >= 0 && !isRedirectOf(kept.get(redirected), each)) {
        redirected--;
      }
      boolean isWanted = pages.contains(each.origin()) || hosts.contains(each.uri().getHost());
      if (redirected >= 0) {
        kept.set(redirected, followed(kept.get(redirected), each));
      } else if (each.isStream()) {
        leftOut.merge("WebSockets and event streams", 1, Integer::sum);
      } else if (each.isStatic()) {
        leftOut.merge("images, scripts and styles", 1, Integer::sum);
      } else if (!isWanted && !pages.isEmpty()) {
        leftOut.merge("calls to " + each.uri().getHost(), 1, Integer::sum);
      } else if (!each.method().equals("OPTIONS")) { // browsers send these on their own
        kept.add(each);
      }
    }
    boolean isSanitized = recorded.stream().noneMatch(Exchange::hasCredentials);
    return new Visit(isSanitized ? withTokens(kept) : kept, leftOut, isSanitized);
  }

  /**
   * Restores what calls of an API must have sent: the token of an earlier response, a CSRF cookie.
   */
  private static List<Exchange> withTokens(List<Exchange> exchanges) {
    List<Exchange> whole = new ArrayList<>();
    String token = "";
    for (Exchange each : exchanges) {
      Map<String, String> headers = new TreeMap<>(each.headers());
      if (!token.isEmpty() && each.isJson()) {
        headers.put("Authorization", "Bearer " + token);
      }
      CSRF_COOKIES.forEach(
          (header, cookie) -> {
            if (each.headers().containsKey(header)) {
              headers.put("Cookie", cookie + "=" + each.headers().get(header));
            }
          });
      whole.add(ExchangeBuilder.builder(each).headers(headers).build());
      Matcher given = TOKEN.matcher(each.isJson() ? each.responseBody() : "");
      token = given.find() ? given.group(1) : token;
    }
    return whole;
  }

  private static boolean isRedirectOf(Exchange last, Exchange next) {
    return last.status() / 100 == 3
        && last.responseHeaders().containsKey("Location")
        && location(last).toString().replaceFirst("#.*", "").equals(next.uri().toString());
  }

  private static URI location(Exchange redirect) {
    String location = redirect.responseHeaders().getOrDefault("Location", "");
    String path = location.startsWith("?") ? redirect.answered().getRawPath() : "";
    return redirect.answered().resolve(Exchange.parseUri(path + location));
  }

  private static Exchange followed(Exchange first, Exchange last) {
    return ExchangeBuilder.builder(first)
        .status(last.status())
        .answered(location(first))
        .responseHeaders(last.responseHeaders())
        .responseBody(last.responseBody())
        .endedAt(last.endedAt())
        .build();
  }

  /** Returns the origin of the first call. */
  String target() {
    return exchanges.getFirst().origin();
  }

  /** Tells whether calls name the target as their origin, which some servers insist on. */
  boolean sendsOrigin() {
    return exchanges.stream().anyMatch(each -> target().equals(each.headers().get("Origin")));
  }
}
