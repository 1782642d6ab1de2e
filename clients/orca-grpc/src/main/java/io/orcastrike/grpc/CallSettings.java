package io.orcastrike.grpc;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.grpc.CallOptions;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.Target;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.JoinGuard;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What applies to a call. Immutable, since the headers are only read.
 *
 * @param step the step's name; null to name it by the method
 * @param expected the codes besides OK that count as success
 */
record CallSettings(
    Target target,
    Duration deadline,
    ReadAhead.Limit buffer,
    JoinGuard guard,
    boolean traced,
    Metadata headers,
    @Nullable String step,
    Set<Status.Code> expected) {
  private static final Metadata.Key<String> TRACEPARENT =
      Metadata.Key.of("traceparent", Metadata.ASCII_STRING_MARSHALLER);

  /** Returns a copy of the headers in which one is set. */
  static Metadata with(Metadata headers, String name, String value) {
    // gRPC would drop or alter such a value. The message omits it, as it may be a secret.
    if (value.chars().anyMatch(c -> c < ' ' || c > '~')) {
      throw new IllegalArgumentException("header %s must be printable ASCII".formatted(name));
    }
    Metadata.Key<String> key = Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    Metadata copy = new Metadata();
    copy.merge(headers);
    copy.discardAll(key);
    copy.put(key, value);
    return copy;
  }

  CallSettings withHeader(String name, String value) {
    return new CallSettings(
        target, deadline, buffer, guard, traced, with(headers, name, value), step, expected);
  }

  CallSettings withStep(String name) {
    return new CallSettings(target, deadline, buffer, guard, traced, headers, name, expected);
  }

  CallSettings withExpected(Set<Status.Code> codes) {
    return new CallSettings(target, deadline, buffer, guard, traced, headers, step, codes);
  }

  String stepOf(MethodDescriptor<?, ?> method) {
    return step == null ? method.getFullMethodName() : step;
  }

  Deadline deadlineOf(CallOptions options) {
    Deadline given = options.getDeadline();
    return given == null ? Deadline.after(NANOSECONDS.convert(deadline), NANOSECONDS) : given;
  }

  boolean isSuccess(Status status) {
    return status.isOk() || expected.contains(status.getCode());
  }

  CallFailure failure(
      Status status, Metadata trailers, MethodDescriptor<?, ?> method, Throwable origin) {
    return new CallFailure(status, trailers, method.getFullMethodName(), target, origin);
  }

  /** Adds the headers to those of an iteration's call. */
  void addTo(Metadata sent, Iteration iteration) {
    sent.merge(headers);
    guard.check(ClientIteration.of(iteration), sent::toString, "headers");
    if (traced && !sent.containsKey(TRACEPARENT)) {
      ClientIteration.of(iteration).traceparent().ifPresent(value -> sent.put(TRACEPARENT, value));
    }
  }
}
