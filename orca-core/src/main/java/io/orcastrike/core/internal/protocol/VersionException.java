package io.orcastrike.core.internal.protocol;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Thrown if a message has another version of the protocol, or a journal entry another format. */
public final class VersionException extends CodecException {
  private static final long serialVersionUID = 1L;

  VersionException(String what, int expected, int actual, @Nullable Header from) {
    super("unsupported %s: expected %s, was %s".formatted(what, expected, actual), from, null);
  }

  @Override
  public IOException inFile(String what, Path file) {
    return new IOException(
        "%s is from another Orca version (%s): %s; read it with the version that wrote it"
            .formatted(what, getMessage(), file));
  }
}
