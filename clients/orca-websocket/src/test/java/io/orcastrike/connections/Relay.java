package io.orcastrike.connections;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

/** The network between client and server: a TCP relay that can lose data and end connections. */
final class Relay implements AutoCloseable {
  private final InetAddress loopback = InetAddress.getByName("127.0.0.1");
  private final ServerSocket listener = new ServerSocket(0, 50, loopback);
  private final List<Socket> clients = new CopyOnWriteArrayList<>();
  private volatile boolean muted;
  private volatile boolean frozen;

  Relay(int serverPort) throws IOException {
    Thread.startVirtualThread(() -> accept(serverPort));
  }

  int port() {
    return listener.getLocalPort();
  }

  /** Discards what the client sends from now on. */
  void mute() {
    muted = true;
  }

  /** Discards what either side sends from now on. */
  void freeze() {
    frozen = true;
  }

  /** Ends the current connections, with a reset or else with the end of their data. */
  void cut(boolean reset) throws IOException {
    for (Socket client : clients) {
      try (client) {
        client.setSoLinger(reset, 0);
      } catch (SocketException _) {
        // It has ended already.
      }
    }
  }

  private void accept(int serverPort) {
    try {
      while (true) {
        Socket client = listener.accept();
        clients.add(client);
        Socket server = new Socket(loopback, serverPort);
        Thread.startVirtualThread(() -> copy(client, server, () -> frozen || muted));
        Thread.startVirtualThread(() -> copy(server, client, () -> frozen));
      }
    } catch (IOException _) {
      // The relay is closed.
    }
  }

  private static void copy(Socket from, Socket to, BooleanSupplier discards) {
    byte[] buffer = new byte[16_384];
    try (to) {
      to.setTcpNoDelay(true);
      for (int count; (count = from.getInputStream().read(buffer)) >= 0; ) {
        if (!discards.getAsBoolean()) {
          to.getOutputStream().write(buffer, 0, count);
        }
      }
    } catch (IOException _) {
      // Closing the socket also ends the other direction.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    cut(false);
  }
}
