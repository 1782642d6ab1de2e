package io.orcastrike.http;

import io.orcastrike.api.internal.CheckReturnValue;
import io.orcastrike.http.internal.token.Token;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * What a {@link Login} has obtained: an access token, its lifetime, and perhaps a refresh token.
 *
 * <p>Immutable.
 */
public final class Grant {

  private static final String DEFAULT_SECONDS = "60";

  private final Token token;

  private Grant(Token token) {
    this.token = token;
  }

  /**
   * Returns a grant without a refresh token.
   *
   * @param lifetime for how long the token is valid once the login has returned. A 401 within that
   *     time counts as a failed request
   * @throws IllegalArgumentException if the token is blank or cannot be sent in a header, or the
   *     lifetime is not positive
   */
  public static Grant of(String token, Duration lifetime) {
    if (token.isBlank()) {
      throw new IllegalArgumentException("token must not be blank");
    }
    if (!lifetime.isPositive()) {
      throw new IllegalArgumentException("lifetime must be positive, was " + lifetime);
    }
    return new Grant(new Token(token, lifetime, Optional.empty()));
  }

  /**
   * Reads the response of an OAuth 2 token endpoint (RFC 6749, 5.1). Without {@code expires_in},
   * the lifetime is 60 seconds. If the token expires sooner, use {@link #of(String, Duration)}.
   *
   * @throws IOException if it has no {@code access_token}, or {@code expires_in} is not a number
   */
  public static Grant of(Response response) throws IOException {
    try {
      Optional<String> token = response.json("/access_token").filter(text -> !text.isBlank());
      // Some endpoints write it as a decimal or a string.
      double seconds = Double.parseDouble(response.json("/expires_in").orElse(DEFAULT_SECONDS));
      return new Grant(
          new Token(
              token.orElseThrow(() -> invalid("has no access_token", response)),
              Duration.ofMillis(Math.max(1_000, (long) (seconds * 1_000))),
              response.json("/refresh_token")));
    } catch (InvalidJsonException _) {
      throw invalid("is not JSON", response);
    } catch (NumberFormatException _) {
      throw invalid("has an expires_in that is not a number", response);
    }
  }

  /** Quotes nothing, since the body may have a token in an unknown place. */
  private static IOException invalid(String problem, Response response) {
    return new IOException("the response %s (%s)".formatted(problem, response));
  }

  /** Returns a copy with a refresh token, which the next login receives. */
  @CheckReturnValue
  public Grant refreshToken(String value) {
    return new Grant(token.withRefreshToken(value));
  }

  Token token() {
    return token;
  }
}
