package io.orcastrike.nativetls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.orcastrike.http.internal.tls.KeyFiles;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/** A server on the JDK's TLS that runs a script for each connection. */
final class TlsServer implements AutoCloseable {
  private static final Map<String, KeyManager[]> KEYS = new HashMap<>();

  private final ServerSocket server = new ServerSocket(0, 1_000, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Queue<Socket> accepted = new ConcurrentLinkedQueue<>();
  private final Thread accepting;

  interface Script {
    void run(Line line) throws Exception;
  }

  /** A connection whose handshake has not begun. */
  record Line(Socket tcp, SSLSocket tls) {
    String head() throws IOException {
      return TlsServer.head(tls.getInputStream());
    }

    void send(String text) throws IOException {
      tls.getOutputStream().write(text.getBytes(ISO_8859_1));
    }

    void answer(Object body) throws IOException {
      send("HTTP/1.1 200 OK\r\nContent-Length: " + body.toString().length() + "\r\n\r\n" + body);
    }

    /** Answers every request until the client closes. */
    void greet() throws IOException {
      while (true) {
        head();
        answer("hello");
      }
    }
  }

  /** Starts a server with a certificate and a protocol such as {@code TLSv1.3}. */
  TlsServer(String certificate, String protocol, Script script) throws Exception {
    SSLContext context = context(certificate);
    accepting = Thread.ofPlatform().start(() -> accept(context, protocol, script));
  }

  static Path file(String name) {
    return Path.of("src/test/certificates", name);
  }

  /** Returns a context of the JDK that has this certificate and trusts the root. */
  static SSLContext context(String certificate) throws Exception {
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(KeyStore.getInstance(file("root.jks").toFile(), "secret".toCharArray()));
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys(certificate), trust.getTrustManagers(), null);
    return context;
  }

  /** Makes the managers only once, since their key store encrypts and decrypts the key slowly. */
  private static synchronized KeyManager[] keys(String certificate) throws Exception {
    if (!KEYS.containsKey(certificate)) {
      Path pem = file(certificate + ".pem");
      PrivateKey key = KeyFiles.key(pem, pem, null).getPrivateKey();
      KEYS.put(certificate, KeyFiles.managers(key, KeyFiles.certificates(pem)));
    }
    return KEYS.get(certificate);
  }

  static String head(InputStream in) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = in.read();
      if (next < 0) {
        throw new EOFException();
      }
      head.append((char) next);
    }
    return head.toString();
  }

  int port() {
    return server.getLocalPort();
  }

  private void accept(SSLContext context, String protocol, Script script) {
    try {
      while (true) {
        Socket tcp = server.accept();
        accepted.add(tcp);
        threads.execute(() -> serve(tcp, context, protocol, script));
      }
    } catch (IOException _) {
      // closed
    }
  }

  private static void serve(Socket tcp, SSLContext context, String protocol, Script script) {
    try (SSLSocket tls = (SSLSocket) context.getSocketFactory().createSocket(tcp, null, true)) {
      tcp.setTcpNoDelay(true);
      tls.setEnabledProtocols(new String[] {protocol});
      script.run(new Line(tcp, tls));
    } catch (Exception _) {
      // the client has gone or was refused, which the test sees on its side
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    try {
      accepting.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    for (Socket socket : accepted) {
      socket.close();
    }
    threads.shutdownNow();
    threads.close();
  }
}
