package io.orcastrike.importer.internal.write;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import io.orcastrike.importer.internal.read.Exchange;
import io.orcastrike.importer.internal.read.Field;
import io.orcastrike.importer.internal.read.Headers;
import io.orcastrike.importer.internal.read.Responder;
import io.orcastrike.importer.internal.read.Revalidations;
import io.orcastrike.importer.internal.read.Visit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Decides which recorded headers a test sends: with every call, with one call, or not at all. */
final class RequestHeaders {
  /** Headers that the client derives from the URL and the body. */
  private static final Pattern DERIVED = Pattern.compile("content-(length|type)");

  /** Headers that belong to one connection, one browser or one trace. */
  private static final Pattern NEVER_SENT =
      Pattern.compile(
          "(sec-|proxy-|upgrade).*|connection|keep-alive|transfer-encoding|te|expect|http2-settings"
              + "|accept-encoding|priority|purpose|dnt|x-client-data"
              + "|.*trace(parent|state|-context)|baggage|sentry-trace|(x-)?b3(-.*)?|newrelic");

  /** Headers that describe the browser's cache and history at the time of the recording. */
  private static final Pattern OF_THE_BROWSER =
      Pattern.compile("referer|cache-control|pragma|if-none-match|if-modified-since");

  /** The client sends these to every host. */
  private static final List<String> MAY_BE_DEFAULT =
      List.of("Accept", "Accept-Language", "User-Agent");

  /** From this length on, a repeated {@code Accept} becomes a constant. */
  private static final int MIN_CONSTANT_LENGTH = 50;

  private static final int MIN_CALLS_IN_COMMON = 3;

  private enum Use {
    SENT,
    /** The client sends it without being asked to by the call. */
    AUTOMATIC,
    LEFT_OUT
  }

  private final Visit visit;
  private final Map<String, String> defaults = Headers.newMap();

  /** How many calls set each combination of headers. */
  private final Map<Map<String, String>, Long> combinations;

  private final Optional<String> repeatedAccept;

  RequestHeaders(Visit visit) {
    this.visit = visit;
    // A browser records only some headers of a request that does not reach the network.
    List<Exchange> complete =
        visit.exchanges().stream().filter(each -> each.responder() == Responder.NETWORK).toList();
    for (String name : MAY_BE_DEFAULT) {
      if (complete.stream().allMatch(each -> each.headers().containsKey(name))) {
        complete.stream()
            .collect(groupingBy(each -> each.header(name), TreeMap::new, counting()))
            .entrySet()
            .stream()
            .max(Map.Entry.comparingByValue())
            .ifPresent(commonest -> defaults.put(name, commonest.getKey()));
      }
    }
    this.combinations =
        visit.exchanges().stream().collect(groupingBy(this::of, LinkedHashMap::new, counting()));
    this.repeatedAccept = findRepeatedAccept();
  }

  private Optional<String> findRepeatedAccept() {
    Map<String, Long> uses = new LinkedHashMap<>();
    combinations.forEach(
        (own, calls) ->
            uses.merge(own.getOrDefault("Accept", ""), areCommon(own) ? 1 : calls, Long::sum));
    return uses.entrySet().stream()
        .filter(each -> each.getKey().length() >= MIN_CONSTANT_LENGTH && each.getValue() > 1)
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Returns a long value of {@code Accept} that the source would have in several places. */
  Optional<String> repeatedAccept() {
    return repeatedAccept;
  }

  /** Tells whether so many calls set the same headers as this one that they are written once. */
  boolean areCommon(Exchange request) {
    return areCommon(of(request));
  }

  private boolean areCommon(Map<String, String> own) {
    return own.size() > 1 && combinations.getOrDefault(own, 0L) >= MIN_CALLS_IN_COMMON;
  }

  /** Returns the headers that the client sends unless a call has its own. */
  Map<String, String> defaults() {
    return defaults;
  }

  /** Returns the headers that a call must set, except {@code Content-Type}. */
  Map<String, String> of(Exchange request) {
    Map<String, String> own = new LinkedHashMap<>(request.headers());
    own.keySet().removeIf(name -> use(request, name) != Use.SENT);
    return own;
  }

  /**
   * Describes the headers and cookies that the test leaves out.
   *
   * @param traced the cookies that it sends in place of a script
   */
  List<String> differences(Set<Field> traced) {
    Set<String> names = new TreeSet<>();
    Set<String> cookies = new TreeSet<>();
    for (Exchange each : visit.exchanges()) {
      each.headers().keySet().stream()
          .filter(name -> use(each, name) == Use.LEFT_OUT)
          .forEach(name -> names.add(name.toLowerCase(Locale.ROOT)));
      if (use(each, "Cookie") != Use.SENT) {
        each.scriptCookies().stream()
            .filter(cookie -> !traced.contains(cookie))
            .forEach(cookie -> cookies.add(cookie.name()));
      }
    }
    List<String> differences = new ArrayList<>();
    if (!names.isEmpty()) {
      differences.add("headers left out: " + String.join(", ", names));
    }
    if (!cookies.isEmpty()) {
      differences.add(
          "cookies left out, since no response set them: " + String.join(", ", cookies));
    }
    return differences;
  }

  private Use use(Exchange request, String name) {
    String value = request.header(name);
    String key = name.toLowerCase(Locale.ROOT);
    boolean isRecorded = request.curl() == null;
    if (DERIVED.matcher(key).matches() || value.equals(defaults.get(name))) {
      return Use.AUTOMATIC;
    }
    if (List.of("connection: close", "accept-encoding: identity", "if-none-match: *")
            .contains(key + ": " + value)
        || (request.isConditional() && Revalidations.VALIDATORS.containsKey(key))) {
      return Use.SENT;
    }
    if (NEVER_SENT.matcher(key).matches()
        || (isRecorded && OF_THE_BROWSER.matcher(key).matches())) {
      return Use.LEFT_OUT;
    }
    return switch (key) {
      case "host" -> request.origin().endsWith("//" + value) ? Use.AUTOMATIC : Use.SENT;
      case "cookie" -> isRecorded && visit.exchanges().size() > 1 ? Use.AUTOMATIC : Use.SENT;
      case "origin" -> {
        boolean isSameOrigin = value.equals(request.origin());
        if (isSameOrigin && value.equals(visit.target())) {
          yield Use.AUTOMATIC;
        }
        yield isSameOrigin && isRecorded ? Use.LEFT_OUT : Use.SENT;
      }
      default -> Use.SENT;
    };
  }
}
