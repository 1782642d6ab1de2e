package io.orcastrike.grpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.orcastrike.api.Experimental;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.Secret;
import io.orcastrike.api.UsageException;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.ClientRequest;
import io.orcastrike.api.client.DeferredRequest;
import io.orcastrike.api.internal.CheckReturnValue;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A channel that makes each call a step of one iteration, named like {@code shop.Shop/Order}. A
 * status other than OK fails the step.
 *
 * <p>At its end, the iteration waits for unary calls that are still running. It fails if a stub's
 * stream is still open, or if a stream or an asynchronous call has failed, even if its exception
 * was caught.
 *
 * <p>Safe for use by many threads. Do not keep it, or a stub on it, beyond the iteration.
 */
@Experimental
public final class GrpcChannel extends Channel {
  private final Iteration iteration;
  private final Supplier<GrpcClient.Connection> connections;
  private final OpenCalls calls;
  private final CallSettings settings;

  GrpcChannel(
      Iteration iteration,
      Supplier<GrpcClient.Connection> connections,
      OpenCalls calls,
      CallSettings settings) {
    this.iteration = iteration;
    this.connections = connections;
    this.calls = calls;
    this.settings = settings;
  }

  /**
   * Returns a channel whose calls have this step name.
   *
   * @throws IllegalArgumentException if the name is blank
   */
  @CheckReturnValue
  public GrpcChannel step(String name) {
    if (name.isBlank()) {
      throw new IllegalArgumentException("step name must not be blank");
    }
    return with(settings.withStep(name));
  }

  /**
   * Returns a channel on which these codes count as success, as OK does. The stub still throws its
   * exception for them, so catch it.
   */
  @CheckReturnValue
  public GrpcChannel expect(Status.Code... codes) {
    return with(settings.withExpected(Set.copyOf(List.of(codes))));
  }

  /**
   * Returns a channel that sends a metadata entry, replacing an earlier one of that name.
   *
   * @throws IllegalArgumentException if the name is invalid or the value is not printable ASCII
   */
  @CheckReturnValue
  public GrpcChannel header(String name, String value) {
    return with(settings.withHeader(name, value));
  }

  /** Like {@link #header(String, String)}, with a secret value. */
  @CheckReturnValue
  public GrpcChannel header(String name, Secret value) {
    return header(name, value.reveal());
  }

  /**
   * Opens a server stream and sends its request; otherwise as {@link #stream(MethodDescriptor)}.
   *
   * @param method such as {@code HealthGrpc.getWatchMethod()}
   * @throws UsageException unless the method takes one request and streams its responses
   */
  public <Q, R> GrpcStream<Q, R> stream(MethodDescriptor<Q, R> method, Q request) throws Exception {
    if (method.getType() != MethodDescriptor.MethodType.SERVER_STREAMING) {
      throw wrongType(method);
    }
    return open(method, request);
  }

  /**
   * Opens a stream on which the test sends. This returns when the stream has a place on a
   * connection, and does not wait for the server to answer.
   *
   * <p>The stream counts as one request. If only the client streams, it lasts until the reply, and
   * the wait for that is one of its phases. Otherwise it has the time of this call, and fails on an
   * error status that arrives before any message, within this iteration and the client's deadline.
   *
   * @throws UsageException if the method takes only one request
   * @throws java.io.IOException if the channel cannot connect
   * @throws java.util.concurrent.TimeoutException if there is no place within the client's deadline
   */
  public <Q, R> GrpcStream<Q, R> stream(MethodDescriptor<Q, R> method) throws Exception {
    if (method.getType().clientSendsOneMessage()) {
      throw wrongType(method);
    }
    return open(method, null);
  }

  private <Q, R> GrpcStream<Q, R> open(MethodDescriptor<Q, R> method, @Nullable Q request)
      throws Exception {
    calls.requireRunning();
    ClientRequest opening =
        ClientIteration.of(iteration).request(settings.stepOf(method)).timeout(settings.deadline());
    DeferredRequest deferred = opening.defer();
    GrpcStream<Q, R> stream =
        opening.run(
            () ->
                new GrpcStream<>(iteration, connections.get(), method, settings, opening, deferred)
                    .open(opening, request));
    stream.request.opened(settings.deadline());
    return stream;
  }

  private static UsageException wrongType(MethodDescriptor<?, ?> method) {
    String advice =
        switch (method.getType()) {
          case UNARY -> " is unary; call it with a stub";
          case SERVER_STREAMING -> " takes one request; use stream(method, request)";
          default -> " takes a stream of requests; use stream(method), then send(request)";
        };
    return new UsageException(method.getFullMethodName() + advice);
  }

  /**
   * Cancels the streams that stubs have opened on this channel and on those derived from the same
   * {@link GrpcClient#channel} call. Each counts as a success if the server had begun to answer it.
   */
  public void cancelStreams() {
    calls.cancelStreams();
  }

  @Override
  public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
    calls.requireRunning();
    CallRecorder recorder = new CallRecorder(iteration, method, settings);
    return new TimedCall<>(connections.get(), method, options, recorder, calls);
  }

  @Override
  public String authority() {
    return settings.target().toString();
  }

  private GrpcChannel with(CallSettings changed) {
    return new GrpcChannel(iteration, connections, calls, changed);
  }
}
