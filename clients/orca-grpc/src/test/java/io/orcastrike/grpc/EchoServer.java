package io.orcastrike.grpc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.grpc.Grpc;
import io.grpc.InsecureServerCredentials;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCredentials;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * A grpc-java server that obeys the words of each message: a status code ends the call, "hold"
 * leaves it open, and any other word is sent back. It reads nothing of a call with the header
 * "deaf", sends no headers for one with "mute", and returns the header "echo" as a trailer.
 */
public final class EchoServer implements AutoCloseable {
  public static final MethodDescriptor<String, String> UNARY =
      method("t.Echo/One", MethodType.UNARY);
  public static final MethodDescriptor<String, String> DOWN =
      method("t.Echo/Down", MethodType.SERVER_STREAMING);
  static final MethodDescriptor<String, String> UP =
      method("t.Echo/Up", MethodType.CLIENT_STREAMING);
  static final MethodDescriptor<String, String> BOTH =
      method("t.Echo/Both", MethodType.BIDI_STREAMING);

  /** The client's address and the headers of each call. */
  final Queue<SocketAddress> peers = new ConcurrentLinkedQueue<>();

  final Queue<Metadata> headers = new ConcurrentLinkedQueue<>();
  final BlockingQueue<ServerCall<String, String>> held = new LinkedBlockingQueue<>();
  final Server server;

  EchoServer() throws IOException {
    this(InsecureServerCredentials.create(), Integer.MAX_VALUE);
  }

  EchoServer(ServerCredentials credentials, int maxStreams) throws IOException {
    ServerServiceDefinition.Builder service = ServerServiceDefinition.builder("t.Echo");
    List.of(UNARY, DOWN, UP, BOTH).forEach(method -> service.addMethod(method, this::serve));
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0), credentials)
            .maxConcurrentCallsPerConnection(maxStreams)
            .addService(service.build())
            .build()
            .start();
  }

  static MethodDescriptor<String, String> method(String name, MethodType type) {
    return MethodDescriptor.newBuilder(new Text(), new Text())
        .setFullMethodName(name)
        .setType(type)
        .build();
  }

  static void answer(ServerCall<String, String> call) {
    call.sendMessage("late");
    call.close(Status.OK, new Metadata());
  }

  String target() {
    return "127.0.0.1:" + server.getPort();
  }

  private ServerCall.Listener<String> serve(ServerCall<String, String> call, Metadata sent) {
    peers.add(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
    headers.add(sent);
    if (!sent.keys().contains("deaf")) {
      call.request(Integer.MAX_VALUE);
    }
    if (!sent.keys().contains("mute")) {
      call.sendHeaders(new Metadata());
    }
    return new ServerCall.Listener<>() {
      @Override
      public void onMessage(String message) {
        for (String word : message.split(" ", -1)) {
          if (word.equals("hold")) {
            held.add(call);
          } else if (word.matches("[A-Z_]+")) {
            Metadata trailers = new Metadata();
            trailers.merge(sent, Set.of(Metadata.Key.of("echo", Metadata.ASCII_STRING_MARSHALLER)));
            call.close(Status.Code.valueOf(word).toStatus().withDescription("no"), trailers);
          } else if (!word.isEmpty()) {
            call.sendMessage(word);
          }
        }
      }
    };
  }

  @Override
  public void close() {
    server.shutdownNow();
  }

  /** One character for each byte. */
  static final class Text implements MethodDescriptor.Marshaller<String> {
    @Override
    public InputStream stream(String value) {
      return new ByteArrayInputStream(value.getBytes(ISO_8859_1));
    }

    @Override
    public String parse(InputStream in) {
      try {
        return new String(in.readAllBytes(), ISO_8859_1);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
