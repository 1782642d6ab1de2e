package io.orcastrike.http.internal.call;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.http.internal.cache.ResourceCache;
import io.orcastrike.http.internal.cache.StoredResponse;
import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.http.internal.encoding.KeptBody;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.exchange.DecodedBody;
import io.orcastrike.http.internal.exchange.RedirectStep;
import io.orcastrike.http.internal.exchange.Reply;
import io.orcastrike.http.internal.exchange.Request;
import io.orcastrike.http.internal.exchange.Route;
import io.orcastrike.http.internal.exchange.StepTimings;
import io.orcastrike.http.internal.exchange.TokenMask;
import io.orcastrike.http.internal.html.HtmlDocument;
import io.orcastrike.http.internal.session.Network;
import io.orcastrike.http.internal.session.Session;
import io.orcastrike.http.internal.wire.Origin;
import io.orcastrike.http.internal.wire.Timeouts;
import io.orcastrike.http.internal.wire.WireResponse;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/**
 * Loads a page's styles, scripts and images from the client's target. They load in parallel, up to
 * the limit of connections or HTTP/2 streams. Icons are left out, since no page waits for them.
 */
final class PageResources {
  /** Each resource takes a thread, and a long {@code <base>} is repeated in every address. */
  private static final int MAX_RESOURCES = 2_000;

  private static final int MAX_CHARACTERS = 1_000_000;

  private static final int MAX_NAMED = 5;

  private static final String LINKS = "link[rel~=(?i)(^|\\s)(stylesheet|modulepreload)(\\s|$)]";

  /** A URL, which may contain commas, and its size. */
  private static final Pattern CANDIDATE = Pattern.compile("([^\\s,](?:\\S*[^\\s,])?)(\\s[^,]*)?");

  private final Session session;
  private final TokenMask mask;
  private final ResourceCache cache;
  private final HtmlDocument page;
  private final AtomicInteger requests = new AtomicInteger();
  private final AtomicLong receivedBytes = new AtomicLong();
  private final AtomicLong longestWait = new AtomicLong(-1);

  PageResources(Session session, Reply page) {
    this.session = session;
    this.mask = page.request().mask();
    this.cache = session.state().cache();
    this.page = page.document();
  }

  /**
   * Loads the resources that the user has not cached.
   *
   * @return an exception that names the first few that failed; null if none did
   * @throws IOException if the page has too many
   */
  @Nullable IOException load() throws IOException, InterruptedException {
    List<Callable<Optional<String>>> loads = new ArrayList<>();
    long characters = 0;
    for (Iterator<RequestAddress> all = addresses().iterator(); all.hasNext(); ) {
      RequestAddress address = all.next();
      loads.add(() -> load(address).map(why -> "%s (%s)".formatted(shownPath(address), why)));
      characters += address.target().length();
      if (loads.size() > MAX_RESOURCES || characters > MAX_CHARACTERS) {
        throw new IOException(
            String.format(
                Locale.ROOT,
                "page has more than %,d resources, or their URLs exceed %,d characters: load it"
                    + " without withResources()",
                MAX_RESOURCES,
                MAX_CHARACTERS));
      }
    }
    List<String> failures = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Optional<String>> one : threads.invokeAll(loads)) {
        one.get().ifPresent(failures::add);
      }
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }

    return failures.isEmpty() ? null : new IOException(mask.apply(describe(failures)));
  }

  /** Returns how many requests were sent. */
  int requests() {
    return requests.get();
  }

  /** Returns the size of the bodies that were loaded. */
  long receivedBytes() {
    return receivedBytes.get();
  }

  /** Returns the longest time that a resource waited for a free connection; -1 if none did. */
  long longestWait() {
    return longestWait.get();
  }

  private static String describe(List<String> failures) {
    return "cannot load %s; fix the page, or use excludeResources(...)"
        .formatted(Formats.list(failures, ", ", MAX_NAMED));
  }

  private boolean isExcluded(RequestAddress address) {
    return session.settings().excludedResources().stream()
        .anyMatch(pattern -> pattern.matcher(address.plainPath()).matches());
  }

  private Stream<RequestAddress> addresses() {
    Origin origin = session.settings().origin();
    return page.select(LINKS + ", script:not([nomodule]), script[type=module], img").stream()
        .filter(each -> each.closest("noscript") == null)
        .map(PageResources::url)
        .filter(url -> !url.isBlank())
        .flatMap(this::resolve)
        .filter(address -> address.origin().equals(origin) && !isExcluded(address))
        .distinct();
  }

  /** Of a {@code srcset}, prefers the image for 1x, then {@code src}, then the first. */
  private static String url(Element element) {
    String url = element.attr(element.nameIs("link") ? "href" : "src");
    Matcher candidate = CANDIDATE.matcher(element.nameIs("img") ? element.attr("srcset") : "");
    while (candidate.find()) {
      String size = candidate.group(2) == null ? "" : candidate.group(2).strip();
      if (size.isEmpty() || size.equals("1x")) {
        return candidate.group(1);
      }
      url = url.isBlank() ? candidate.group(1) : url;
    }
    return url;
  }

  /** Resolves a URL; empty if it is not a valid HTTP URL. */
  private Stream<RequestAddress> resolve(String url) {
    try {
      return Stream.of(page.context().resolve(url));
    } catch (IllegalArgumentException _) {
      return Stream.empty();
    }
  }

  /**
   * Loads a resource, and returns why that failed. Follows redirects here, because each response on
   * the way has its own lifetime.
   */
  private Optional<String> load(RequestAddress address) throws InterruptedException {
    int limit = session.settings().redirects();
    RedirectStep hop = new RedirectStep("GET", address, false, false, "", 0);
    try {
      for (int followed = 0; followed <= limit; followed++) {
        StoredResponse response = fetch(hop.address());
        RedirectStep next = limit == 0 ? null : hop.next(response.status(), response.location());
        if (next == null || !next.origin().equals(address.origin())) {
          return response.status() < 400
              ? Optional.empty()
              : Optional.of("http " + response.status());
        }
        hop = next;
      }
      return Optional.of("too many redirects");
    } catch (IOException e) {
      return Optional.of(Objects.requireNonNullElse(e.getMessage(), e.toString()));
    }
  }

  private StoredResponse fetch(RequestAddress address) throws IOException, InterruptedException {
    String cookies = session.cookies(address, _ -> {});
    StoredResponse stored = cache.get(address, cookies);
    if (stored != null && stored.isFresh(Instant.now())) {
      return stored;
    }
    Reply response = send(address, stored);
    StoredResponse received =
        new StoredResponse(response.status(), response::headers, stored, cookies, Instant.now());
    cache.put(address, received);
    return received;
  }

  private Reply send(RequestAddress address, @Nullable StoredResponse stored)
      throws IOException, InterruptedException {
    List<HeaderField> headers = new ArrayList<>();
    mask.referer(page.context(), address)
        .ifPresent(from -> headers.add(new HeaderField("Referer", from)));
    if (stored != null) {
      stored.conditions((name, value) -> headers.add(new HeaderField(name, value)));
    }
    Route route =
        session.client().route("GET", new RequestAddress(address.origin(), "/{resource}").url());
    Timeouts timeouts = session.settings().wire().timeouts();
    Request request =
        new Request(route, route.hop(address.target(), false), headers, null, timeouts, null, mask);
    StepTimings timings = new StepTimings();
    requests.incrementAndGet();
    try {
      return LeakCheck.around(new Network(session, timings), session, null)
          .send(request, response -> read(response, request));
    } catch (LeakException e) {
      throw new IOException(e.leak().describe(), e);
    } finally {
      receivedBytes.addAndGet(timings.receivedBytes());
      longestWait.accumulateAndGet(timings.waited(), Math::max);
    }
  }

  /** Keeps only the body of an error, for the log. */
  private @Nullable KeptBody read(WireResponse response, Request request) throws IOException {
    if (response.status() >= 400) {
      return new DecodedBody(response, request.call()).ofFailed(session.settings().maxBody());
    }
    response.discard();
    return null;
  }

  private String shownPath(RequestAddress address) {
    return RequestAddress.plainPath(mask.apply(address.target()));
  }
}
