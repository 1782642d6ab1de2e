package io.orcastrike.elasticsearch;

import java.io.IOException;

/** Thrown when the server lacks Orca's index templates. */
final class MissingTemplatesException extends IOException {
  private static final long serialVersionUID = 1;

  MissingTemplatesException() {
    super("has no Orca index templates: run orca es setup; no results are lost in the meantime");
  }
}
