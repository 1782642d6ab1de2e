package io.orcastrike.grpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.orcastrike.api.Iteration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A channel that makes each call a step of one iteration, named like {@code shop.Shop/Order}. A
 * status other than OK fails the step.
 *
 * <p>At its end, the iteration waits for unary calls that are still running. It fails if a stream
 * is still open, or if one has failed, even if its exception was caught.
 *
 * <p>Safe for use by many threads. Do not keep it, or a stub on it, beyond the iteration.
 */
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
  public GrpcChannel expect(Status.Code... codes) {
    return with(settings.withExpected(Set.copyOf(List.of(codes))));
  }

  /**
   * Returns a channel that sends a metadata entry, replacing an earlier one of that name.
   *
   * @throws IllegalArgumentException if the name is invalid or the value is not printable ASCII
   */
  public GrpcChannel header(String name, String value) {
    return with(settings.withHeader(name, value));
  }

  /**
   * Cancels the open streams of this channel and of those derived from the same {@link
   * GrpcClient#channel} call. Each counts as a success if the server had begun to answer it.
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
