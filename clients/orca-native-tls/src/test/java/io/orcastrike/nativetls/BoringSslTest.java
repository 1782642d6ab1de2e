package io.orcastrike.nativetls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.orcastrike.http.Http;
import io.orcastrike.http.NewJvm;
import io.orcastrike.http.internal.socket.PlainSocket;
import io.orcastrike.http.internal.socket.TlsSettings;
import io.orcastrike.http.internal.socket.TlsSettings.Peer;
import io.orcastrike.http.internal.socket.TlsSocket;
import io.orcastrike.http.internal.tls.KeyFiles;
import io.orcastrike.http.internal.tls.TlsContext;
import io.orcastrike.http.internal.tls.TlsOptions;
import io.orcastrike.nativetls.TlsServer.Line;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
class BoringSslTest {
  private final TlsSettings trusting =
      TlsSettings.of(
          TlsOptions.STANDARD.trusting(KeyFiles.certificates(TlsServer.file("root.pem"))));

  @AfterEach
  void closeContext() {
    trusting.engines().close();
  }

  @Test
  void createsNoEngineAfterClose() {
    trusting.engines().close();

    assertThatThrownBy(this::engine).hasMessage("the client is closed");
  }

  /** The engine is then closed, which must not look like the end of a response. */
  @Test
  void failsReadOfBufferedRecordsAfterAbort() throws Exception {
    CountDownLatch sent = new CountDownLatch(1);
    TlsServer.Script script =
        line -> {
          line.head();
          line.send("a");
          line.send("b");
          sent.countDown();
        };
    try (TlsServer server = new TlsServer("server", "TLSv1.3", script);
        SocketChannel channel = connect(server)) {
      TlsSocket socket = new TlsSocket(new PlainSocket(channel), engine());
      socket.handshake();
      socket.write("\r\n\r\n".getBytes(UTF_8), 0, 4);
      sent.await();
      assertThat(socket.read(new byte[1], 0, 1)).isOne();

      socket.abort();

      assertThatThrownBy(() -> socket.read(new byte[1], 0, 1))
          .isInstanceOf(ClosedChannelException.class);
    }
  }

  @Test
  void holdsNoBufferWhileIdle() throws Exception {
    TlsServer.Script script =
        line -> {
          line.head();
          line.send("ab");
          line.tcp().getInputStream().read(); // keeps the connection open
        };
    try (TlsServer server = new TlsServer("server", "TLSv1.2", script);
        SocketChannel channel = connect(server)) {
      TlsSocket socket = new TlsSocket(new PlainSocket(channel), engine());
      socket.handshake();
      socket.write("\r\n\r\n".getBytes(UTF_8), 0, 4);
      assertThat(socket.read(new byte[1], 0, 1)).isOne();
      assertThat(socket).extracting("plain").matches(BoringSslTest::isBorrowed);

      assertThat(socket.read(new byte[1], 0, 1)).isOne();

      assertThat(socket)
          .extracting("received", "plain", "unsent")
          .noneMatch(BoringSslTest::isBorrowed);
      socket.abort();
    }
  }

  private static boolean isBorrowed(Object buffer) {
    return ((ByteBuffer) buffer).capacity() > 0;
  }

  @Test
  void usesRelocatedNetty() throws Exception {
    TlsContext.Engine engine = engine();
    engine.free().run();

    assertThat(engine.ssl().getClass().getName()).startsWith("io.orcastrike.shaded.io.netty.");
  }

  @ParameterizedTest
  @CsvSource({
    "server, close",
    "server, abort",
    "server, unread",
    "server, ended",
    "stranger, abort",
    "server, unused"
  })
  void freesNativeMemoryWithoutGarbageCollection(String certificate, String end) throws Exception {
    TlsServer.Script script = line -> line.send("hello");
    TlsContext.Engine engine = engine();
    try (TlsServer server = new TlsServer(certificate, "TLSv1.3", script);
        SocketChannel channel = connect(server)) {
      TlsSocket socket = new TlsSocket(new PlainSocket(channel), engine);
      if (!end.equals("unused")) {
        assertThat(catchThrowable(socket::handshake) == null)
            .isEqualTo(certificate.equals("server"));
      }
      if (end.equals("unread") || end.equals("ended")) {
        socket.write(new byte[1], 0, 1);
        while (socket.read(new byte[1], 0, 1) > 0 && end.equals("ended")) {}
      }
      if (end.equals("close")) {
        socket.close();
      } else {
        socket.abort();
      }
    }

    assertThat(engine.ssl().getClass().getMethod("refCnt").invoke(engine.ssl())).isEqualTo(0);
  }

  @Test
  @Tag("machine")
  void fallsBackToJdkIfLibraryDoesNotLoad() throws Exception {
    assertThat(NewJvm.run(List.of("-Dos.arch=sparc"), FirstCall.class))
        .contains("hello from JDK (the native library did not load)", "sparc");
  }

  @Test
  @Tag("machine")
  void loadsOnVirtualThreadWithOneProcessor() throws Exception {
    assertThat(NewJvm.run(List.of("-XX:ActiveProcessorCount=1"), FirstCall.class))
        .contains("hello from BoringSSL");
  }

  private static SocketChannel connect(TlsServer server) throws Exception {
    return SocketChannel.open(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()));
  }

  private TlsContext.Engine engine() throws Exception {
    return trusting.engine(
        new Peer("localhost", 1, true, TlsOptions.CLIENT_ALIAS), List.of("http/1.1"));
  }

  static final class FirstCall {
    private FirstCall() {}

    public static void main(String[] arguments) throws Exception {
      try (TlsServer server = new TlsServer("server", "TLSv1.3", Line::greet)) {
        var client = Http.to("https://127.0.0.1:" + server.port()).sharedConnections(1).trustAll();
        FutureTask<String> call = new FutureTask<>(() -> BothProviders.get(client));
        Thread.startVirtualThread(call);
        System.out.println(
            call.get(100, TimeUnit.SECONDS) + " from " + CertificatesTest.reported(client));
      }
    }
  }
}
