package io.orcastrike.grpc;

import io.grpc.Attributes;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.Status;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.ClientRequest;
import io.orcastrike.api.client.Phase;
import io.orcastrike.api.internal.Tokens;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Learns what a call's listener does not: its tokens, its sizes on the wire, and how long it waited
 * for a place on its connection.
 *
 * <p>gRPC creates a stream only once it is connected, and holds its headers back while the server's
 * limit on streams is reached. So the wait lies between the two, and never includes connecting.
 *
 * <p>Safe for use by many threads.
 */
final class CallTracer extends ClientStreamTracer.Factory {
  static final String NEVER_SENT =
      "the call was never sent, because other calls held every place on its connection;"
          + " raise channels(...)";

  /** Handing the headers to the transport's thread takes a moment, even if there is a place. */
  private static final long MIN_WAIT = Duration.ofMillis(1).toNanos();

  private final GrpcClient.Connection connection;
  private final ClientIteration iteration;
  private final Runnable onPlaced;
  private @Nullable Long queuedAt;
  private @Nullable Long placedAt;
  private boolean isHeldBack;
  private long endedBefore;
  private long waited;
  private long sentBytes;
  private long receivedBytes;

  CallTracer(GrpcClient.Connection connection, Iteration iteration, Runnable onPlaced) {
    this.connection = connection;
    this.iteration = ClientIteration.of(iteration);
    this.onPlaced = onPlaced;
  }

  /** Reports the status, the sizes and the phases of a request that has ended at this instant. */
  synchronized void report(ClientRequest request, Status status, long end) {
    request.note(() -> status.getCode().name());
    request.responded(status.getCode().name(), sentBytes, receivedBytes);
    reportWait(request);
    if (placedAt != null && end - placedAt >= 0) {
      request.phase(Phase.RESPONSE.label(), placedAt, end, null);
    }
  }

  /** Reports the wait for a place, unless there was none or it has been reported. */
  synchronized void reportWait(ClientRequest request) {
    leaveQueue();
    if (waited >= MIN_WAIT) {
      request.phase(Phase.POOL_WAIT.label(), Duration.ofNanos(waited));
    }
    waited = 0;
  }

  /** Tells whether the call has a connection that others use, but has got no place on it. */
  synchronized boolean isHeldBack() {
    return isHeldBack;
  }

  private synchronized void created() {
    endedBefore = connection.endedCalls();
    queuedAt = connection.hasSeveralCalls() ? System.nanoTime() : null;
    isHeldBack = queuedAt != null;
  }

  private synchronized void placed() {
    if (connection.endedCalls() == endedBefore) {
      queuedAt = null; // no call has made room, so there was room all along
    }
    leaveQueue();
    placedAt = System.nanoTime();
    isHeldBack = false;
  }

  private synchronized void leaveQueue() {
    if (queuedAt != null) {
      waited += System.nanoTime() - queuedAt;
      queuedAt = null;
    }
  }

  private synchronized void transferred(long sent, long received) {
    sentBytes += sent;
    receivedBytes += received;
  }

  /** Only now do the headers include those of interceptors and call credentials. */
  private void maskTokens(Metadata sent) {
    for (String name : sent.keys()) {
      if (Tokens.isName(name) && !name.endsWith(Metadata.BINARY_HEADER_SUFFIX)) {
        var key = Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
        for (String value : Objects.requireNonNull(sent.getAll(key))) {
          Tokens.inHeader(name, value).ifPresent(iteration::maskToken);
        }
      }
    }
  }

  /** Returns the tracer of one attempt. */
  @Override
  public ClientStreamTracer newClientStreamTracer(
      ClientStreamTracer.StreamInfo info, Metadata headers) {
    return new ClientStreamTracer() {
      @Override
      public void streamCreated(Attributes transport, Metadata sent) {
        maskTokens(sent);
        created();
      }

      @Override
      public void outboundHeaders() {
        placed();
        onPlaced.run();
      }

      @Override
      public void outboundWireSize(long bytes) {
        transferred(bytes, 0);
      }

      @Override
      public void inboundWireSize(long bytes) {
        transferred(0, bytes);
      }

      @Override
      public void streamClosed(Status status) {
        leaveQueue();
      }
    };
  }
}
