package io.orcastrike.redis;

import java.io.IOException;

/** Thrown when Redis is reachable but rejects this user. Retrying will not help. */
public final class RefusedException extends IOException {
  private static final long serialVersionUID = 1;

  RefusedException(String message) {
    super(message);
  }
}
