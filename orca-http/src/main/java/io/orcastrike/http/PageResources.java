package io.orcastrike.http;

import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.wire.Origin;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Loads a page's styles, scripts, images and icons from the client's target. They load in parallel,
 * up to the connection limit.
 */
final class PageResources {
  private static final String LINKS =
      "link[rel~=(?i)(^|\\s)(stylesheet|icon|modulepreload)(\\s|$)]";
  private static final Pattern MAX_AGE = Pattern.compile("max-age=\"?(\\d{1,9})");

  private final HttpUser user;
  private final Route route;

  PageResources(HttpUser user) {
    this.user = user;
    this.route = user.http().route("GET", "/{resource}");
  }

  /** Loads the resources that the user has not cached, and tells whether all succeeded. */
  boolean load(Response page) throws InterruptedException {
    List<Callable<Boolean>> missing =
        targets(page.page()).filter(each -> !user.hasKept(each)).map(this::loading).toList();
    user.iteration().count("http resources", missing.size());
    boolean isWhole = true;
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Boolean> one : threads.invokeAll(missing)) {
        isWhole &= one.get();
      }
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
    return isWhole;
  }

  private Stream<String> targets(Page page) {
    Origin origin = user.http().settings().origin();
    return Stream.of(page.attributes(LINKS, "href"), page.attributes("script, img", "src"))
        .flatMap(List::stream)
        .flatMap(PageResources::addresses)
        .filter(address -> address.origin().equals(origin))
        .map(RequestAddress::target)
        .distinct();
  }

  /** Parses a URL; empty if it is not a valid HTTP URL. */
  private static Stream<RequestAddress> addresses(String address) {
    try {
      return Stream.of(RequestAddress.of(address));
    } catch (IllegalArgumentException e) {
      return Stream.empty();
    }
  }

  private Callable<Boolean> loading(String target) {
    return () -> {
      try {
        HttpCall call = user.request().discardBody();
        Response response = new RedirectingExchange(call, route, target).run();
        user.keep(target, lifetime(response));
        return response.status() < 400;
      } catch (IOException e) {
        return false;
      }
    };
  }

  /** Returns how many seconds the response may be cached (RFC 9111). */
  private static long lifetime(Response response) {
    String control = String.join(",", response.headers("Cache-Control")).toLowerCase(Locale.ROOT);
    Matcher age = MAX_AGE.matcher(control);
    boolean isKept = response.status() == 200 && !control.contains("no-") && age.find();
    return isKept ? Long.parseLong(age.group(1)) : 0;
  }
}
