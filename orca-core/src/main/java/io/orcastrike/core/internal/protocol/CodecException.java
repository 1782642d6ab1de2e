package io.orcastrike.core.internal.protocol;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Thrown if bytes are not a valid message. Hostile input causes no other exception. */
public sealed class CodecException extends Exception permits VersionException {
  private static final long serialVersionUID = 1L;

  @SuppressWarnings("serial") // never serialized
  private final @Nullable Header from;

  CodecException(String message) {
    this(message, null, null);
  }

  /** Creates an exception with the message's header, if readable. */
  public CodecException(String message, @Nullable Header from, @Nullable Throwable cause) {
    super(message, cause);
    this.from = from;
  }

  /** Returns the message's header, where that could be read. */
  public Optional<Header> from() {
    return Optional.ofNullable(from);
  }

  /**
   * Returns this error as one of a file.
   *
   * @param what the kind of file, such as "journal"
   */
  public IOException inFile(String what, Path file) {
    return new IOException(what + " is corrupt: " + file, this);
  }
}
