package io.orcastrike.core.internal.protocol;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Thrown if a message or a journal entry belongs to another version of the protocol. */
public final class VersionException extends CodecException {
  private static final long serialVersionUID = 1L;

  VersionException(int version, @Nullable Header from) {
    super(
        "unsupported protocol version: expected %s, was %s".formatted(Header.VERSION, version),
        from,
        null);
  }

  @Override
  public IOException inFile(String what, Path file) {
    return new IOException(
        "%s is from another Orca version (%s): %s; read it with the version that wrote it"
            .formatted(what, getMessage(), file));
  }
}
