package io.orcastrike.http.internal.token;

import java.util.Optional;

/** Obtains a token, on the calling thread. */
@FunctionalInterface
public interface TokenLogin {
  /** Logs in, with the refresh token of the last login if there is one. */
  Token logIn(Optional<String> refreshToken) throws Exception;
}
