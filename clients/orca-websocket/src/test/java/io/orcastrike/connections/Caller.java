package io.orcastrike.connections;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import io.orcastrike.api.Conversation;
import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.connections.Peer.Ending;
import io.orcastrike.grpc.GrpcClient;
import io.orcastrike.grpc.GrpcStream;
import io.orcastrike.http.EventStream;
import io.orcastrike.http.Http;
import io.orcastrike.http.HttpBuilder;
import io.orcastrike.http.websocket.Stomp;
import io.orcastrike.http.websocket.WebSocket;
import io.orcastrike.http.websocket.WebSockets;
import java.time.Duration;

/** The client of one protocol, for the operations that {@link Conversation} lacks. */
final class Caller {
  static final int MAX_MESSAGE_BYTES = 10_000;
  static final int MAX_BUFFERED = 10;
  static final Duration PATIENT = Duration.ofSeconds(60);

  private final Protocol protocol;
  private final Duration beat;
  private final Http http;
  private final WebSockets sockets;
  private final GrpcClient grpc;

  /**
   * Opens the client.
   *
   * @param silence about how long it bears a silent connection
   */
  Caller(DroneContext drone, Protocol protocol, int port, Duration silence) {
    this.protocol = protocol;
    beat = silence.dividedBy(3);
    HttpBuilder builder =
        Http.to("http://127.0.0.1:" + port)
            .connectionsPerUser(1)
            .maxBody(MAX_MESSAGE_BYTES)
            .bodyTimeout(silence);
    http = (protocol == Protocol.SSE_HTTP2 ? builder.http2() : builder).open(drone);
    WebSockets.Builder limits =
        WebSockets.builder()
            .acceptCloseCodes(Ending.ACCEPTED.closeCode)
            .maxMessage(MAX_MESSAGE_BYTES)
            .buffer(MAX_BUFFERED, 1_000_000)
            .timeout(silence);
    sockets = (protocol == Protocol.STOMP ? limits : limits.pingEvery(beat)).open(drone);
    grpc =
        GrpcClient.to("127.0.0.1:" + port)
            .plaintext()
            .channels(1)
            .configure(channel -> channel.maxInboundMessageSize(MAX_MESSAGE_BYTES))
            .configure(channel -> channel.intercept(new Deadline(silence)))
            .open(drone);
  }

  /** Opens a conversation, and takes the server's welcome. */
  Conversation<?> open(Iteration it) throws Exception {
    Conversation<?> conversation =
        switch (protocol) {
          case WEBSOCKET -> sockets.open(http.user(it), "/socket");
          case STOMP -> subscribe(sockets.open(http.user(it), "/stomp"));
          case SSE, SSE_HTTP2 -> http.user(it).step("news").events("GET", "/news");
          case GRPC ->
              grpc.channel(it).step("news").expect(Ending.ACCEPTED.status.getCode()).stream(
                  Servers.TALK);
        };
    conversation.step("welcome").await(_ -> true);
    return conversation;
  }

  private Stomp subscribe(WebSocket socket) throws Exception {
    Stomp stomp = Stomp.connect(socket, "heart-beat", beat.toMillis() + "," + beat.toMillis());
    stomp.subscribe("/news", "id", "1");
    return stomp;
  }

  Conversation<?> keep(Iteration it) throws Exception {
    return switch (protocol) {
      case WEBSOCKET -> sockets.keep(it, "news", () -> (WebSocket) open(it));
      case STOMP -> sockets.keepStomp(it, "news", () -> (Stomp) open(it));
      case SSE, SSE_HTTP2 -> http.keep(it, "news", () -> (EventStream) open(it));
      case GRPC -> grpc.keep(it, "news", () -> asGrpc(open(it)));
    };
  }

  void send(Conversation<?> conversation) throws Exception {
    switch (conversation) {
      case WebSocket socket -> socket.send("hello");
      case Stomp stomp -> stomp.send("/news", "hello");
      default -> asGrpc(conversation).send("hello");
    }
  }

  @SuppressWarnings("unchecked") // there is only one method
  private static GrpcStream<String, String> asGrpc(Conversation<?> conversation) {
    return (GrpcStream<String, String>) conversation;
  }

  /** Stands in for keep-alive, which grpc-java sends after ten seconds at the earliest. */
  private record Deadline(Duration time) implements ClientInterceptor {
    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(
        MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
      return next.newCall(method, options.withDeadlineAfter(time));
    }
  }
}
