package io.orcastrike.http;

import java.util.Optional;

/**
 * A test's own way to get an {@link AccessToken}. It runs on the thread of an iteration that needs
 * the token, and never twice at once for one token. Calls that it makes on other threads, or with
 * other protocols than HTTP, are not part of the login, and are logged in full.
 */
@FunctionalInterface
public interface Login {
  /**
   * Asks the login's server for a token.
   *
   * @param user the session of that iteration's user. Its calls are steps of their own. They throw
   *     if they fail, skip the client's checks, and are logged without their headers and bodies
   * @param refreshToken the last one that was granted; empty at first, and after a failed login
   * @throws Exception if there is no token. The login is tried again after a second at the earliest
   */
  Grant logIn(HttpUser user, Optional<String> refreshToken) throws Exception;
}
