package io.orcastrike.http.internal.token;

import io.orcastrike.http.internal.encoding.HeaderField;
import java.time.Duration;
import java.util.Optional;

/**
 * What a login has obtained. Tokens are equal only if they are the same object, since a server may
 * grant the same text again.
 *
 * <p>Immutable.
 */
public final class Token {
  private static final Duration MAX_LIFETIME = Duration.ofDays(365);

  private final String text;
  private final Duration lifetime;
  private final Optional<String> refreshToken;

  /**
   * Creates a token.
   *
   * @throws IllegalArgumentException if it cannot be sent in a header
   */
  public Token(String text, Duration lifetime, Optional<String> refreshToken) {
    this.text = new HeaderField("Authorization", text).value(); // fails now, not in each call
    this.lifetime = lifetime.compareTo(MAX_LIFETIME) < 0 ? lifetime : MAX_LIFETIME;
    this.refreshToken = refreshToken;
  }

  public String text() {
    return text;
  }

  public Token withRefreshToken(String value) {
    return new Token(text, lifetime, Optional.of(value));
  }

  Duration lifetime() {
    return lifetime;
  }

  Optional<String> refreshToken() {
    return refreshToken;
  }
}
