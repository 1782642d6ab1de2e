package io.orcastrike.importer.internal.read;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The part of a recording that a test must replay.
 *
 * @param exchanges without redirects, which a test follows by itself
 * @param origins that the test may call, the target first
 * @param leftOut the number of omitted exchanges, by kind
 * @param newUuids the random UUIDs that the browser sent before any response had them
 * @param isSanitized whether it lacks cookies and tokens, which Chrome omits by default
 */
public record Visit(
    List<Exchange> exchanges,
    List<String> origins,
    Map<String, Integer> leftOut,
    Set<String> newUuids,
    boolean isSanitized) {
  private static final Pattern TOKEN =
      Pattern.compile("\"(?:access_?)?token\"\\s*:\\s*\"([^\"]{16,})\"", Pattern.CASE_INSENSITIVE);

  /** The cookies that scripts copy into these headers: of Spring and Angular, Django, Tornado. */
  private static final Map<String, String> CSRF_COOKIES =
      Map.of("X-XSRF-TOKEN", "XSRF-TOKEN", "X-CSRFToken", "csrftoken", "X-XSRFToken", "_xsrf");

  /** Returns a visit that makes all these requests, whatever their origins. */
  static Visit ofAll(List<Exchange> requests, Map<String, Integer> leftOut) {
    List<String> origins = requests.stream().map(Exchange::origin).distinct().toList();
    return new Visit(requests, origins, leftOut, Set.of(), false);
  }

  /**
   * Extracts a visit from a recording. Drops images, scripts and third parties.
   *
   * @param hosts further hosts to keep
   * @throws IOException if a call that the visit needs could not be read
   */
  public static Visit of(List<Exchange> recorded, Collection<String> hosts) throws IOException {
    Map<String, Integer> leftOut = new TreeMap<>();
    List<Exchange> calls = NetworkCalls.of(recorded, leftOut);
    List<List<Exchange>> chains = chains(calls);
    List<String> own = Origins.own(chains, hosts);
    Set<String> called = new LinkedHashSet<>(own.stream().limit(1).toList());
    List<Exchange> kept = new ArrayList<>();
    for (List<Exchange> chain : chains) {
      Exchange first = chain.getFirst();
      if (first.isStream()) {
        leftOut.merge("WebSockets and event streams", 1, Integer::sum);
      } else if (first.isStatic()) {
        leftOut.merge("images, scripts and styles", 1, Integer::sum);
      } else if (first.method().equals("OPTIONS")) {
        leftOut.merge("preflights (OPTIONS)", 1, Integer::sum);
      } else {
        chain.stream()
            .filter(each -> !own.contains(each.origin()))
            .forEach(each -> leftOut.merge("calls to " + host(each, own), 1, Integer::sum));
        List<Exchange> hops =
            chain.stream()
                .dropWhile(each -> !own.contains(each.origin()))
                .takeWhile(each -> own.contains(each.origin()))
                .toList();
        for (Exchange each : hops) {
          if (each.defect() != null) {
            throw new IOException(each.defect());
          }
          called.add(each.origin());
        }
        hops.stream().reduce(Visit::followed).ifPresent(kept::add);
      }
    }
    boolean isSanitized = recorded.stream().noneMatch(Exchange::hasCredentials);
    return new Visit(
        Revalidations.mark(PollFinder.merge(isSanitized ? withTokens(kept) : kept)),
        List.copyOf(called),
        leftOut,
        newUuids(calls),
        isSanitized);
  }

  private static Set<String> newUuids(List<Exchange> calls) {
    Set<String> received = new HashSet<>();
    Set<String> unseen = new HashSet<>();
    for (Exchange each : calls) {
      if (each.defect() == null) {
        each.sentUuids().stream()
            .filter(uuid -> Uuids.isRandom(uuid) && !received.contains(uuid))
            .forEach(unseen::add);
      }
      received.addAll(each.receivedUuids());
    }
    return unseen;
  }

  /** Returns the host, with the port if only that tells it from the application. */
  private static String host(Exchange other, List<String> own) {
    String host = Exchange.host(other.uri());
    boolean isShared = own.stream().map(URI::create).map(Exchange::host).anyMatch(host::equals);
    return isShared ? other.origin() : host;
  }

  /** Groups each request with those that its redirects caused. */
  private static List<List<Exchange>> chains(List<Exchange> recorded) {
    List<List<Exchange>> chains = new ArrayList<>();
    // By the URL that they lead to, the latest first; other calls may have begun meanwhile.
    Map<String, Deque<List<Exchange>>> redirected = new HashMap<>();
    for (Exchange each : recorded) {
      Deque<List<Exchange>> waiting = redirected.get(each.uri().toString());
      List<Exchange> chain =
          waiting == null || waiting.isEmpty() ? new ArrayList<>() : waiting.pop();
      if (chain.isEmpty()) {
        chains.add(chain);
      }
      chain.add(each);
      each.location()
          .map(to -> to.toString().replaceFirst("#.*", ""))
          .ifPresent(to -> redirected.computeIfAbsent(to, _ -> new ArrayDeque<>()).push(chain));
    }
    return chains;
  }

  /**
   * Restores what calls of an API must have sent: the token of an earlier response, a CSRF cookie.
   */
  private static List<Exchange> withTokens(List<Exchange> exchanges) {
    List<Exchange> restored = new ArrayList<>();
    String token = "";
    String issuer = "";
    for (Exchange each : exchanges) {
      Map<String, String> headers = Headers.copyOf(each.headers());
      boolean isOfScript =
          each.header("Sec-Fetch-Mode").equals("cors") && each.origin().equals(issuer);
      if (!token.isEmpty() && (each.isJson() || isOfScript)) {
        headers.put("Authorization", "Bearer " + token);
      }
      new TreeMap<>(CSRF_COOKIES)
          .forEach(
              (header, cookie) -> {
                if (each.headers().containsKey(header)) {
                  headers.put("Cookie", cookie + "=" + each.headers().get(header));
                }
              });
      restored.add(ExchangeBuilder.builder(each).headers(headers).build());
      Matcher given = TOKEN.matcher(each.isJson() ? each.responseBody() : "");
      if (given.find()) {
        token = given.group(1);
        issuer = each.origin();
      }
    }
    return restored;
  }

  /** Joins a request with the response to the one that its redirect caused. */
  private static Exchange followed(Exchange first, Exchange last) {
    URI finalUri = first.location().orElseThrow();
    return ExchangeBuilder.builder(first)
        .status(last.status())
        .finalUri(finalUri)
        .isRedirected(!first.method().equals(last.method()))
        .responseHeaders(last.responseHeaders())
        .responseContent(
            new ResponseBody(last.responseBody(), finalUri, last.responseContent().isLarge()))
        .endedAt(last.endedAt())
        .build();
  }

  /** Returns the origin of the application. */
  public String target() {
    return origins.getFirst();
  }

  /** Tells whether the test may call this address. */
  public boolean includes(URI address) {
    return origins.contains(Exchange.origin(address));
  }

  /** Returns how long the visit took, in whole seconds. */
  public long seconds() {
    long end = exchanges.stream().mapToLong(Exchange::endedAt).max().orElseThrow();
    return (end - exchanges.getFirst().startedAt()) / 1000;
  }

  /** Tells whether calls name the target as their origin, which some servers insist on. */
  public boolean sendsOrigin() {
    return exchanges.stream().anyMatch(each -> target().equals(each.headers().get("Origin")));
  }
}
