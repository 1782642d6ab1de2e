package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.fixtures.FreePort;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** A real server on loopback, for the tests of this and other modules. */
public record RunningServer(String url, AutoCloseable end) implements AutoCloseable {
  @Override
  public void close() throws Exception {
    end.close();
  }

  /** Starts nginx with further directives for its {@code http} and {@code server} blocks. */
  public static RunningServer nginx(Path folder, String http, String server) throws Exception {
    int port = FreePort.find();
    Path configuration = folder.resolve("nginx.conf");
    Files.writeString(
        configuration,
        """
        daemon off;
        master_process off;
        pid nginx.pid;
        error_log stderr;
        events {}
        http {
          access_log off;
          client_body_temp_path body;
          proxy_temp_path proxy;
          fastcgi_temp_path fastcgi;
          uwsgi_temp_path uwsgi;
          scgi_temp_path scgi;
          %s
          server {
            %s
            listen 127.0.0.1:%s %s;
          }
        }
        """
            .formatted(http, server, port, Protocol.HTTP2 ? "http2" : ""));
    return start(port, folder, "nginx", "-p", folder.toString(), "-c", configuration.toString());
  }

  static RunningServer start(int port, Path folder, String... command) throws Exception {
    Path log = folder.resolve("log");
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    while (!isListening(port)) {
      assertThat(process.isAlive()).as(Files.readString(log, ISO_8859_1)).isTrue();
      Thread.onSpinWait();
    }
    return new RunningServer(
        "http://127.0.0.1:" + port,
        () -> {
          process.destroy();
          assertThat(process.waitFor(10, TimeUnit.SECONDS)).isTrue();
        });
  }

  private static boolean isListening(int port) {
    try (Socket socket = new Socket("127.0.0.1", port)) {
      return socket.isConnected();
    } catch (IOException _) {
      return false;
    }
  }
}
