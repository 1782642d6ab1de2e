package io.orcastrike.connections;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.eclipse.jetty.http2.server.HTTP2CServerConnectionFactory;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.websocket.api.Callback;
import org.eclipse.jetty.websocket.api.Session;
import org.eclipse.jetty.websocket.server.WebSocketUpgradeHandler;

/**
 * Jetty and grpc-java. They welcome each conversation with one message, and leave the rest to its
 * {@link Peer}. Public, since Jetty calls the sockets by reflection.
 */
public final class Servers {
  public static final MethodDescriptor<String, String> TALK =
      MethodDescriptor.newBuilder(new Text(), new Text())
          .setFullMethodName("t.Chat/Talk")
          .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
          .build();

  /** The conversations, oldest first. */
  final List<Peer> peers = new CopyOnWriteArrayList<>();

  private final Server jetty = new Server();
  private final ServerConnector http1 =
      new ServerConnector(jetty, 0, 1, new HttpConnectionFactory());
  private final ServerConnector http2 =
      new ServerConnector(jetty, 0, 1, new HTTP2CServerConnectionFactory());
  private final io.grpc.Server grpc;

  Servers() throws Exception {
    for (ServerConnector each : List.of(http1, http2)) {
      each.setHost("127.0.0.1");
      jetty.addConnector(each);
    }
    WebSocketUpgradeHandler upgrades =
        WebSocketUpgradeHandler.from(
            jetty,
            container -> {
              container.addMapping("/socket", (_, _, _) -> new SocketPeer());
              container.addMapping("/stomp", (_, _, _) -> new StompPeer());
            });
    upgrades.setHandler(new Events());
    jetty.setHandler(upgrades);
    jetty.start();
    grpc =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
            .addService(
                ServerServiceDefinition.builder("t.Chat").addMethod(TALK, this::talk).build())
            .build()
            .start();
  }

  int port(Protocol protocol) {
    return switch (protocol) {
      case WEBSOCKET, STOMP, SSE -> http1.getLocalPort();
      case SSE_HTTP2 -> http2.getLocalPort();
      case GRPC -> grpc.getPort();
    };
  }

  /** Waits until all conversations have ended, and returns the {@link Peer#record} of each. */
  List<String> records() {
    return peers.stream()
        .map(peer -> peer.record.completeOnTimeout("still open", 20, SECONDS).join())
        .toList();
  }

  void stop() throws Exception {
    grpc.shutdownNow();
    jetty.stop();
  }

  private void welcome(Peer peer) {
    peers.add(peer);
    peer.send("welcome");
  }

  /** A WebSocket, on which close code 1000 is the goodbye. */
  public class SocketPeer extends Peer implements Session.Listener.AutoDemanding {
    volatile Session session;

    @Override
    public void onWebSocketOpen(Session opened) {
      session = opened;
      welcome(this);
    }

    @Override
    public void onWebSocketClose(int code, String reason, Callback done) {
      record.complete(code == 1000 ? "goodbye" : "gone");
      done.succeed();
    }

    @Override
    public void onWebSocketError(Throwable cause) {} // the close follows

    @Override
    void send(String message) {
      session.sendText(message, Callback.NOOP);
    }

    @Override
    void close(Ending ending) {
      session.close(ending.closeCode, null, Callback.NOOP);
    }
  }

  /** A STOMP session, in which DISCONNECT is the goodbye. It answers each heartbeat. */
  public final class StompPeer extends SocketPeer {
    @Override
    public void onWebSocketOpen(Session opened) {
      session = opened;
    }

    @Override
    public void onWebSocketText(String frame) {
      switch (frame.substring(0, frame.indexOf('\n'))) {
        case "" -> super.send("\n");
        case "CONNECT" -> super.send("CONNECTED\nversion:1.2\nheart-beat:1,1\n\n\0");
        case "SUBSCRIBE" -> welcome(this);
        case "DISCONNECT" -> {
          record.complete("goodbye");
          super.send(frame.replace("DISCONNECT", "RECEIPT").replace("receipt:", "receipt-id:"));
        }
        default -> {}
      }
    }

    @Override
    public void onWebSocketClose(int code, String reason, Callback done) {
      record.complete("gone");
      done.succeed();
    }

    @Override
    void send(String message) {
      super.send("MESSAGE\ndestination:/news\nsubscription:1\nmessage-id:1\n\n" + message + "\0");
    }

    void sendError() {
      record.complete("failed");
      super.send("ERROR\nmessage:no\n\n\0");
    }
  }

  private final class Events extends Handler.Abstract {
    @Override
    public boolean handle(Request request, Response response, org.eclipse.jetty.util.Callback done)
        throws Exception {
      EventPeer peer = new EventPeer();
      welcome(peer);
      response.getHeaders().put("Content-Type", "text/event-stream");
      try {
        peer.writeTo(response);
        done.succeeded();
      } catch (IOException e) {
        peer.record.complete("gone");
        done.failed(e);
      }
      return true;
    }
  }

  private static final class EventPeer extends Peer {
    private final BlockingQueue<Object> orders = new LinkedBlockingQueue<>();

    /** Fills silence with comments, since only a write notices that the client is gone. */
    void writeTo(Response response) throws IOException, InterruptedException {
      while (true) {
        Object order = orders.poll(20, MILLISECONDS);
        if (order instanceof Ending ending) {
          if (ending.isClean) {
            return;
          }
          throw new IOException("aborted");
        }
        String text = order == null ? ":\n\n" : "data: " + order + "\n\n";
        Content.Sink.write(response, false, UTF_8.encode(text));
      }
    }

    @Override
    void send(String message) {
      orders.add(message);
    }

    @Override
    void close(Ending ending) {
      orders.add(ending);
    }
  }

  private ServerCall.Listener<String> talk(ServerCall<String, String> call, Metadata headers) {
    Peer peer =
        new Peer() {
          @Override
          synchronized void send(String message) {
            call.sendMessage(message);
          }

          @Override
          synchronized void close(Ending ending) {
            call.close(ending.status, new Metadata());
          }
        };
    call.request(Integer.MAX_VALUE);
    call.sendHeaders(new Metadata());
    welcome(peer);
    return new ServerCall.Listener<>() {
      @Override
      public void onCancel() {
        peer.record.complete("gone");
      }
    };
  }

  private static final class Text implements MethodDescriptor.Marshaller<String> {
    @Override
    public InputStream stream(String value) {
      return new ByteArrayInputStream(value.getBytes(UTF_8));
    }

    @Override
    public String parse(InputStream in) {
      try {
        return new String(in.readAllBytes(), UTF_8);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
