package io.orcastrike.testkit;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Finds a port for a server that a test starts in another process, or restarts on the same port.
 *
 * <p>Prefer port 0 for a server in the same process. For other servers, opening port 0 and passing
 * its number on is racy: an outgoing connection may take the port first. The ports found here are
 * below the ephemeral ranges of Linux, macOS and Windows, so only a server can take them.
 *
 * <p>Safe for use by many threads. Ports are not reserved: two consecutive calls return the same
 * port one time in 12,000.
 */
public final class FreePort {
  // Linux's ephemeral ports start at 32,768. A Redis cluster bus uses its port plus 10,000.
  private static final int FIRST = 10_000;
  private static final int COUNT = 12_000;
  private static final int ATTEMPTS = 1_000;

  private FreePort() {}

  /**
   * Returns a port that nobody uses, on any address of this machine, by TCP or UDP. It is from
   * 10,000 to 21,999.
   *
   * @throws IllegalStateException if none is found in 1,000 attempts
   */
  public static int find() {
    for (int i = 0; i < ATTEMPTS; i++) {
      int port = FIRST + ThreadLocalRandom.current().nextInt(COUNT);
      if (isFree(port)) {
        return port;
      }
    }
    throw new IllegalStateException(
        String.format(
            Locale.ROOT,
            "no free port after %,d attempts in the range %s to %s",
            ATTEMPTS,
            FIRST,
            FIRST + COUNT - 1));
  }

  static boolean isFree(int port) {
    try (ServerSocket tcp = new ServerSocket(port);
        DatagramSocket udp = new DatagramSocket(port)) {
      return tcp.isBound() && udp.isBound();
    } catch (IOException e) {
      return false;
    }
  }
}
