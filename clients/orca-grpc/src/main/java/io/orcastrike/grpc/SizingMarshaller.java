package io.orcastrike.grpc;

import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import io.orcastrike.api.internal.conversation.MessageBuffer.Message;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/**
 * Measures the uncompressed size of one call's responses, whatever their format.
 *
 * <p>Used by the call's listener, to which gRPC passes each message right after parsing it.
 */
final class SizingMarshaller<Q, R> implements MethodDescriptor.Marshaller<R> {
  private final MethodDescriptor<Q, R> method;
  private int size;

  SizingMarshaller(MethodDescriptor<Q, R> method) {
    this.method = method;
  }

  /** Returns the method with this marshaller. */
  MethodDescriptor.Builder<Q, R> method() {
    return method.toBuilder(method.getRequestMarshaller(), this);
  }

  /** Adds size and time to the message that has just been parsed. */
  Message<R> arrived(R message) {
    return new Message<>(message, size, System.nanoTime());
  }

  @Override
  public R parse(InputStream in) {
    try {
      // A compressed message has no known length, but gRPC limits it.
      InputStream sized =
          in instanceof KnownLength ? in : new ByteArrayInputStream(in.readAllBytes());
      size = sized.available();
      return method.parseResponse(sized);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public InputStream stream(R message) {
    return method.streamResponse(message);
  }
}
