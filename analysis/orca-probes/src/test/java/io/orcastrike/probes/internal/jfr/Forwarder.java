package io.orcastrike.probes.internal.jfr;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;

/** Publishes a loopback port under another number. */
final class Forwarder implements AutoCloseable {
  private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final Queue<Socket> clients = new ConcurrentLinkedQueue<>();

  Forwarder(int target) throws IOException {
    inBackground(
        () -> {
          while (true) {
            Socket client = listener.accept();
            clients.add(client);
            Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
            inBackground(() -> copy(client, server));
            inBackground(() -> copy(server, client));
          }
        });
  }

  int port() {
    return listener.getLocalPort();
  }

  /** Closes the open connections, as a proxy does when they are idle. */
  void disconnect() throws IOException {
    for (Socket each = clients.poll(); each != null; each = clients.poll()) {
      each.close();
    }
  }

  private static long copy(Socket from, Socket to) throws IOException {
    try (from;
        to) {
      return from.getInputStream().transferTo(to.getOutputStream());
    }
  }

  /** A task ends with the exception of its closed socket. */
  private static void inBackground(Callable<Long> task) {
    Thread.startVirtualThread(new FutureTask<>(task));
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
