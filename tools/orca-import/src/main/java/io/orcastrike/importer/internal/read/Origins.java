package io.orcastrike.importer.internal.read;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.flatMapping;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Tells the recorded application from third parties. */
final class Origins {
  private Origins() {}

  /**
   * Returns the origins of the application, the target first: where the visit began, pages of its
   * subdomains, and where the user logged in.
   *
   * @param chains each request, followed by those that its redirects caused
   * @param hosts further hosts to keep
   */
  static List<String> own(List<List<Exchange>> chains, Collection<String> hosts) {
    List<Exchange> all = chains.stream().flatMap(List::stream).toList();
    Optional<List<Exchange>> start =
        chains.stream().filter(chain -> isTopPage(chain.getLast())).findFirst();
    Optional<String> target = start.map(chain -> chain.getFirst().origin()).or(() -> busiest(all));
    if (target.isEmpty()) {
      return List.of();
    }
    Set<String> own = new LinkedHashSet<>(List.of(target.get()));
    start.ifPresent(chain -> chain.forEach(each -> own.add(each.origin())));
    for (Exchange each : all) {
      if (Stream.of(
                  Exchange.host(each.uri()),
                  String.valueOf(each.uri().getRawAuthority()),
                  each.origin())
              .anyMatch(hosts::contains)
          || (isTopPage(each) && isWithin(each, target.get()))) {
        own.add(each.origin());
      }
    }
    Map<String, Set<String>> passwordInputs =
        all.stream()
            .collect(
                groupingBy(
                    Exchange::origin,
                    flatMapping(each -> each.passwordInputs().stream(), toSet())));
    for (List<Exchange> chain : chains) {
      // Single sign-on leaves the application and comes back.
      boolean comesBack =
          own.contains(chain.getFirst().origin())
              && own.contains(chain.getLast().origin())
              && isTopPage(chain.getLast());
      if (comesBack || sendsPassword(chain.getFirst(), passwordInputs)) {
        chain.forEach(each -> own.add(each.origin()));
      }
    }
    return List.copyOf(own);
  }

  private static boolean isTopPage(Exchange exchange) {
    return exchange.isPage()
        && exchange.method().equals("GET")
        && exchange.headers().getOrDefault("Sec-Fetch-Dest", "document").equals("document");
  }

  private static Optional<String> busiest(List<Exchange> all) {
    return all.stream()
        .filter(each -> !each.isStatic() && !each.isStream())
        .collect(groupingBy(Exchange::origin, LinkedHashMap::new, counting()))
        .entrySet()
        .stream()
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey);
  }

  private static boolean isWithin(Exchange exchange, String target) {
    String site = target.replaceFirst("^\\w+://(www\\.)?", "");
    return exchange.origin().endsWith("." + site) || exchange.origin().endsWith("/" + site);
  }

  private static boolean sendsPassword(Exchange request, Map<String, Set<String>> inputs) {
    return request.isWrite()
        && inputs.getOrDefault(request.origin(), Set.of()).stream()
            .anyMatch(name -> !name.isEmpty() && Field.decode(request.body()).contains(name));
  }
}
