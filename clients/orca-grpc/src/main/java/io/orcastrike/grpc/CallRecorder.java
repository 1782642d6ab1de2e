package io.orcastrike.grpc;

import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.client.BuiltCall;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.ClientRequest;
import io.orcastrike.api.client.RequestDetails;
import io.orcastrike.api.internal.ClientLimitTimeoutException;
import io.orcastrike.api.internal.conversation.MessageBuffer.Message;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Records the measurements of one call in its iteration.
 *
 * <p>One thread at a time sends, and one at a time receives.
 */
final class CallRecorder {
  final CallSettings settings;
  final Iteration iteration;
  private final MethodDescriptor<?, ?> method;
  private final String name;
  private final BuiltCall built;
  private @Nullable CallTracer tracer;
  private @Nullable ClientRequest step;
  private long begin;
  private long firstArrival;
  private long lastArrival;
  private long received;
  private volatile @Nullable Object request;
  private @Nullable Object response;
  private volatile Metadata trailers = new Metadata();

  CallRecorder(Iteration iteration, MethodDescriptor<?, ?> method, CallSettings settings) {
    this.iteration = iteration;
    this.method = method;
    this.settings = settings;
    this.name = settings.stepOf(method);
    this.built = ClientIteration.of(iteration).built(name);
  }

  void started(Metadata headers, GrpcClient.Connection connection, CallTracer tracer) {
    this.tracer = tracer;
    settings.addTo(headers, iteration);
    built.sent();
    connection.started(iteration);
    step = ClientIteration.of(iteration).request(name);
    step.describe(() -> new RequestDetails(method.getFullMethodName()));
    begin = System.nanoTime();
  }

  private ClientRequest startedStep() {
    return Objects.requireNonNull(step, "call not started");
  }

  /** Returns a recorder for the call as a stream. */
  StreamRecorder stream() {
    long due = begin - startedStep().delay().toNanos();
    return new StreamRecorder(
        () -> ClientIteration.of(iteration).opened(StreamRecorder.PROTOCOL), method, settings, due);
  }

  void sent(Object message) {
    settings.guard().check(null, () -> String.valueOf(message), "message");
    request = message;
  }

  void received(Message<?> message) {
    response = message.content();
    lastArrival = message.arrived();
    if (++received == 1) {
      firstArrival = lastArrival;
    }
  }

  void receivedTrailers(Metadata value) {
    trailers = value;
  }

  /** Returns the status, or an error if it is OK although the one response is missing. */
  Status checked(Status status) {
    return status.isOk() && method.getType().serverSendsOneMessage() && received != 1
        ? Status.INTERNAL.withDescription("expected one response, got " + received)
        : status;
  }

  CallFailure failure(Status status, Throwable origin) {
    boolean neverSent =
        status.getCode() == Status.Code.DEADLINE_EXCEEDED
            && Objects.requireNonNull(tracer).isHeldBack();
    Status explained =
        neverSent
            ? status.withCause(new ClientLimitTimeoutException(CallTracer.NEVER_SENT))
            : status;
    return settings.failure(explained, trailers, method, origin);
  }

  /** Runs a wait as the call's step, so that it shows as stuck if the run ends meanwhile. */
  void step(Deadline deadline, Iteration.Action wait) throws Exception {
    startedStep()
        .timeout(remaining(deadline))
        .run(
            () -> {
              wait.run();
              return true;
            });
  }

  /** Lets a step of the test wait for the call until its deadline. */
  void reportDeadline(Deadline deadline) {
    startedStep().mayWait(remaining(deadline));
  }

  private static Duration remaining(Deadline deadline) {
    return Duration.ofNanos(deadline.timeRemaining(TimeUnit.NANOSECONDS));
  }

  /** Describes the outcome from within {@link #step(Deadline, Iteration.Action)}. */
  void stepEnded(Status status, long end) {
    startedStep().arrived(Duration.ofNanos(System.nanoTime() - end));
    report(status, end);
  }

  /** Records a call that did not run in {@link #step(Deadline, Iteration.Action)}. */
  void ended(Status status, long end, @Nullable CallFailure failure) {
    report(status, end);
    startedStep().record(begin, end, failure);
    if (lastArrival - firstArrival > 0) {
      double rate = (received - 1) * 1e9 / (lastArrival - firstArrival);
      iteration.record(name + " messages per second", rate);
    }
  }

  private void report(Status status, long end) {
    Objects.requireNonNull(tracer).report(startedStep(), status, end);
    ClientIteration.of(iteration)
        .exchange(
            () ->
                "> %s at %s\n%s< %s\n%s"
                    .formatted(
                        method.getFullMethodName(),
                        settings.target(),
                        lines("> ", request),
                        CallFailure.text(status)
                            + (received > 1 ? ", last of " + received + ":" : ""),
                        lines("< ", response) + lines("< ", Trailers.text(trailers)))
                    .stripTrailing());
  }

  private static String lines(String prefix, @Nullable Object message) {
    StringBuilder text = new StringBuilder();
    Objects.toString(message, "").lines().forEach(line -> text.append(prefix + line + "\n"));
    return text.toString();
  }
}
