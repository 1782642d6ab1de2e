package io.orcastrike.http.internal.exchange;

import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.wire.Origin;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * One request of a call: the first one, or where a redirect leads.
 *
 * <p>Immutable.
 *
 * @param isCrossOrigin whether a redirect has led away from the first origin, even if another led
 *     back
 * @param redirects how many redirects have led here
 * @param fragment the URL's fragment with its {@code #}, or empty; never sent
 */
public record RedirectStep(
    String method,
    RequestAddress address,
    boolean isCrossOrigin,
    boolean hasBody,
    String fragment,
    int redirects) {

  public boolean isRedirected() {
    return redirects > 0;
  }

  /**
   * Returns the next request, or null if the response is not a redirect. As in browsers, 301 and
   * 302 turn POST into GET, and 303 does so for every method but HEAD.
   *
   * @throws IOException if {@code Location} is not a valid URL
   */
  public @Nullable RedirectStep next(int status, @Nullable String location) throws IOException {
    if (location == null || location.isBlank() || !isRedirect(status)) {
      return null;
    }
    RequestAddress next = resolve(location);
    boolean becomesGet =
        switch (status) {
          case 301, 302 -> method.equals("POST");
          case 303 -> !method.equals("HEAD");
          default -> false;
        };
    return new RedirectStep(
        becomesGet ? "GET" : method,
        next,
        isCrossOrigin || !(next.origin().equals(origin()) || next.origin().isUpgradeOf(origin())),
        hasBody && !becomesGet,
        location.contains("#") ? location.substring(location.indexOf('#')) : fragment,
        redirects + 1);
  }

  /** Returns a copy for another path and query. */
  RedirectStep to(String target) {
    RequestAddress other = new RequestAddress(origin(), target);
    return new RedirectStep(method, other, isCrossOrigin, hasBody, fragment, redirects);
  }

  public static boolean isRedirect(int status) {
    return (status >= 301 && status <= 303) || status == 307 || status == 308;
  }

  public Origin origin() {
    return address.origin();
  }

  private RequestAddress resolve(String location) throws IOException {
    try {
      return address.resolve(location);
    } catch (IllegalArgumentException e) {
      throw new IOException(
          "invalid redirect Location %s: %s"
              .formatted(RequestAddress.shown(location), e.getMessage()),
          e);
    }
  }

  /** Tells whether the method is meant to change nothing (RFC 9110, 9.2.1). */
  public boolean isSafe() {
    return switch (method) {
      case "GET", "HEAD", "OPTIONS", "TRACE" -> true;
      default -> false;
    };
  }
}
