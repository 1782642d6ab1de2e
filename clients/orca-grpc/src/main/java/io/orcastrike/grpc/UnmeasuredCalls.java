package io.orcastrike.grpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;

/** Gives calls outside of iterations the client's deadline and headers, and explains errors. */
record UnmeasuredCalls(CallSettings settings) implements ClientInterceptor {
  @Override
  public <Q, R> ClientCall<Q, R> interceptCall(
      MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
    Throwable origin = new Throwable();
    return new SimpleForwardingClientCall<Q, R>(
        next.newCall(method, options.withDeadline(settings.deadlineOf(options)))) {
      @Override
      public void start(Listener<R> listener, Metadata headers) {
        headers.merge(settings.headers());
        super.start(
            new SimpleForwardingClientCallListener<R>(listener) {
              @Override
              public void onClose(Status status, Metadata trailers) {
                Throwable cause =
                    status.isOk() ? null : settings.failure(status, trailers, method, origin);
                super.onClose(status.withCause(cause), trailers);
              }
            },
            headers);
      }
    };
  }
}
