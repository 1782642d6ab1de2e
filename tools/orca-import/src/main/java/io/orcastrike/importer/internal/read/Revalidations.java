package io.orcastrike.importer.internal.read;

import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the calls with which a browser asked whether its copy was still valid, and got 304. */
public final class Revalidations {
  /** The header of a response that each of these headers repeats (RFC 9110, 13.1). */
  public static final Map<String, String> VALIDATORS =
      Map.of("if-match", "ETag", "if-none-match", "ETag", "if-modified-since", "Last-Modified");

  private Revalidations() {}

  /**
   * Marks those whose copy is from the same visit. They lose their bodies, which a HAR takes from
   * the cache.
   */
  static List<Exchange> mark(List<Exchange> calls) {
    List<Exchange> marked = new ArrayList<>();
    Map<URI, Exchange> copies = new HashMap<>();
    for (Exchange each : calls) {
      if (each.status() != 304) {
        marked.add(each);
        if (each.method().equals("GET") || each.isRedirected()) {
          copies.put(each.finalUri(), each);
        }
      } else if (asksAbout(each, copies.get(each.uri()))) {
        ResponseBody none = new ResponseBody("", each.uri(), false);
        marked.add(ExchangeBuilder.builder(each).isConditional(true).responseContent(none).build());
      } else {
        marked.add(
            each.withDifference(
                "the browser got 304; the test has no copy, and gets the whole response"));
      }
    }
    return marked;
  }

  private static boolean asksAbout(Exchange request, @Nullable Exchange copy) {
    List<String> conditions =
        VALIDATORS.keySet().stream().filter(request.headers()::containsKey).toList();
    return copy != null
        && !conditions.isEmpty()
        && conditions.stream()
            .allMatch(
                name ->
                    request.header(name).equals(copy.responseHeaders().get(VALIDATORS.get(name))));
  }
}
