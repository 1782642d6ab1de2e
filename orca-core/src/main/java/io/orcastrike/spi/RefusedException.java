package io.orcastrike.spi;

import io.orcastrike.api.Experimental;
import java.io.IOException;

/** Thrown when a server is reachable but rejects this user. Retrying will not help. */
@Experimental
public final class RefusedException extends IOException {
  private static final long serialVersionUID = 1;

  /** Creates the exception. It has no cause, since the server may have quoted a password. */
  public RefusedException(String message) {
    super(message);
  }
}
