package io.orcastrike.faults;

import io.grpc.CallOptions;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.connections.Servers;
import io.orcastrike.grpc.GrpcChannel;
import io.orcastrike.grpc.GrpcClient;
import io.orcastrike.grpc.GrpcStream;
import java.net.InetSocketAddress;
import java.time.Duration;

/** One way to call a gRPC method, against grpc-java. The headers always come at once. */
final class GrpcColumn implements Column {
  private static final Metadata.Key<String> TOKEN =
      Metadata.Key.of("x-token", Metadata.ASCII_STRING_MARSHALLER);

  /** How a test calls. A server that streams sends two messages. */
  enum Style {
    UNARY_STUB(MethodType.UNARY),
    STREAMING_STUB(MethodType.SERVER_STREAMING),
    CLIENT_STREAM(MethodType.CLIENT_STREAMING),
    TWO_WAY_STREAM(MethodType.BIDI_STREAMING);

    private final MethodType type;

    Style(MethodType type) {
      this.type = type;
    }
  }

  private final Style style;
  private final MethodDescriptor<String, String> method;
  private Service service;
  private Server server;
  private GrpcClient grpc;
  private Duration timeout;

  GrpcColumn(Style style) {
    this.style = style;
    this.method = Servers.TALK.toBuilder().setType(style.type).build();
  }

  /** The gRPC client does not manage tokens. */
  @Override
  public boolean has(Behaviour row) {
    return switch (row) {
      case EXPIRES_TOKENS, LOGS_USERS_OUT, HAS_LONG_FEEDS, DROPS_WRITES -> false;
      case ANSWERS_LATE -> !style.type.serverSendsOneMessage();
      default -> true;
    };
  }

  /** A two-way stream is a request, and so is the wait for its reply. */
  @Override
  public int requestsPerRefusal() {
    return style == Style.TWO_WAY_STREAM ? 2 : 1;
  }

  @Override
  public String unauthorized() {
    return "UNAUTHENTICATED";
  }

  @Override
  public int start(Service service) throws Exception {
    this.service = service;
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
            .addService(
                ServerServiceDefinition.builder(method.getServiceName())
                    .addMethod(method, this::accept)
                    .build())
            .build()
            .start();
    return server.getPort();
  }

  @Override
  public void prepare(DroneContext drone, int port, Duration timeout) {
    this.timeout = timeout;
    grpc = GrpcClient.to("127.0.0.1:" + port).plaintext().channels(1).deadline(timeout).open(drone);
  }

  @Override
  public void call(Iteration it, String request) throws Exception {
    GrpcChannel channel =
        grpc.channel(it).step(request).header(TOKEN.name(), it.userState(TOKEN, service::logIn));
    switch (style) {
      case UNARY_STUB ->
          ClientCalls.blockingUnaryCall(channel, method, CallOptions.DEFAULT, request);
      case STREAMING_STUB ->
          ClientCalls.blockingServerStreamingCall(channel, method, CallOptions.DEFAULT, request)
              .forEachRemaining(_ -> {});
      case CLIENT_STREAM, TWO_WAY_STREAM -> {
        try (GrpcStream<String, String> stream = channel.stream(method)) {
          stream.send(request);
          stream.halfClose();
          stream.step("reply").timeout(timeout).await("last"::equals);
        }
      }
    }
  }

  @Override
  public void forgetLogin(Iteration it) throws Exception {
    it.resetUserState(TOKEN);
  }

  private ServerCall.Listener<String> accept(ServerCall<String, String> call, Metadata headers) {
    call.request(2);
    call.sendHeaders(new Metadata());
    return new ServerCall.Listener<>() {
      private String request;

      @Override
      public void onMessage(String message) {
        request = message;
      }

      @Override
      public void onHalfClose() {
        if (service.admits(request, headers.get(TOKEN))) {
          serve(request, call);
        } else {
          call.close(Status.UNAUTHENTICATED, new Metadata());
        }
      }
    };
  }

  private void serve(String request, ServerCall<String, String> call) {
    try {
      if (service.acknowledges()) {
        call.sendMessage("accepted");
      }
      switch (service.call(request)) {
        case ANSWER -> {
          if (!style.type.serverSendsOneMessage()) {
            call.sendMessage("first");
          }
          call.sendMessage("last");
          call.close(Status.OK, new Metadata());
        }
        case FAIL -> call.close(Status.INTERNAL, new Metadata());
        case NEVER_ANSWER -> {}
        case CUT -> {
          call.sendMessage(style.type.serverSendsOneMessage() ? "last" : "first");
          call.close(Status.UNAVAILABLE, new Metadata());
        }
        case DIE -> server.shutdownNow();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void stop() throws InterruptedException {
    server.shutdownNow().awaitTermination();
  }

  @Override
  public String toString() {
    return "gRPC, " + style;
  }
}
