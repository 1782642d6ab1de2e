package io.orcastrike.elasticsearch;

import java.io.IOException;

/** Thrown when the server lacks Orca's index templates. */
final class MissingTemplatesException extends IOException {
  private static final long serialVersionUID = 1;

  MissingTemplatesException() {
    super("has no index templates for results: run orca es setup; nothing is lost until then");
  }
}
