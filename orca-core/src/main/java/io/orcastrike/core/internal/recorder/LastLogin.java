package io.orcastrike.core.internal.recorder;

/**
 * The last login of a request's user, as {@link io.orcastrike.api.client.ClientRequest#afterLogin}
 * reports it.
 *
 * @param step empty if the user has sent no password
 */
public record LastLogin(String step, boolean wasRefused) {
  public static final LastLogin NONE = new LastLogin("", false);
}
