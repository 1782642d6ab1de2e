package io.orcastrike.elasticsearch;

import java.io.IOException;

/** A failure of the setup, whose message already gives the cause and a remedy. */
final class SetupException extends IOException {
  private static final long serialVersionUID = 1;

  SetupException(String message) {
    super(message);
  }
}
