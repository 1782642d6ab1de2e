package io.orcastrike.report.internal.html;

import com.sun.net.httpserver.Headers;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Access control for a live page. A request needs the token and must use the page's own address.
 * The token keeps out other pages in the same browser; the host check stops DNS rebinding.
 *
 * <p>Immutable.
 */
final class LiveAccess {
  private static final String HEADER = "X-Orca-Token";
  private static final int BYTES = 16;

  private final String token;
  private final Set<String> hosts;

  LiveAccess(int port) {
    byte[] secret = new byte[BYTES];
    new SecureRandom().nextBytes(secret);
    this.token = Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
    this.hosts = Set.of("127.0.0.1:" + port, "localhost:" + port);
  }

  String token() {
    return token;
  }

  /** Returns why a request's host or origin is rejected, or empty if both are valid. */
  Optional<String> refusedAddress(Headers headers) {
    String host = headers.getFirst("Host");
    if (host == null || !hosts.contains(host)) {
      return Optional.of("use the URL that the run printed; unexpected host: " + host);
    }
    @Nullable String origin = headers.getFirst("Origin");
    if (origin != null && hosts.stream().noneMatch(own -> origin.equals("http://" + own))) {
      return Optional.of("cross-origin request rejected: " + origin);
    }
    return Optional.empty();
  }

  /** Returns why a request's token is rejected, or empty if it is valid. */
  Optional<String> refusedToken(Headers headers) {
    String given = headers.getFirst(HEADER);
    byte[] bytes = (given == null ? "" : given).getBytes(StandardCharsets.UTF_8);
    return MessageDigest.isEqual(bytes, token.getBytes(StandardCharsets.UTF_8))
        ? Optional.empty()
        : Optional.of(
            "invalid token; use the full URL that the run printed, including the part after #");
  }
}
