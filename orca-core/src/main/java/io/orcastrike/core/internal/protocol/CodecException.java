package io.orcastrike.core.internal.protocol;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Thrown if bytes are not a valid message. Hostile input causes no other exception. */
public final class CodecException extends Exception {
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
}
