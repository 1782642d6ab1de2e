package io.orcastrike.http;

import io.orcastrike.http.encoding.RequestAddress;
import io.orcastrike.http.wire.Origin;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * One request of a call: the first one, or where a redirect leads.
 *
 * <p>Immutable.
 *
 * @param hasLeft whether a redirect has led away from the first origin, also when one led back
 * @param fragment of the address, with its {@code #}, which is not sent; empty: it has none
 */
record RedirectStep(
    String method, RequestAddress address, boolean hasLeft, boolean hasBody, String fragment) {

  /**
   * Returns where a status and a {@code Location} lead, as browsers have it: POST becomes GET by
   * 301, 302 and 303, all but HEAD by 303; null: nowhere.
   *
   * @throws IOException if it leads to what is no URL
   */
  @Nullable RedirectStep next(int status, @Nullable String location) throws IOException {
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
        hasLeft || !(next.origin().equals(origin()) || next.origin().isUpgradeOf(origin())),
        hasBody && !becomesGet,
        location.contains("#") ? location.substring(location.indexOf('#')) : fragment);
  }

  private static boolean isRedirect(int status) {
    return (status >= 301 && status <= 303) || status == 307 || status == 308;
  }

  Origin origin() {
    return address.origin();
  }

  private RequestAddress resolve(String location) throws IOException {
    try {
      return address.resolve(location);
    } catch (IllegalArgumentException e) {
      throw new IOException(
          "Location of a redirect must be a URL of http or https, was %s: %s"
              .formatted(RequestAddress.shown(location), e.getMessage()),
          e);
    }
  }
}
