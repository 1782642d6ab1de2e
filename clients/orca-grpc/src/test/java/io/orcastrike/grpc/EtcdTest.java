package io.orcastrike.grpc;

import static io.grpc.CallOptions.DEFAULT;
import static io.grpc.MethodDescriptor.MethodType.BIDI_STREAMING;
import static io.grpc.MethodDescriptor.MethodType.UNARY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.MethodDescriptor;
import io.grpc.TlsChannelCredentials;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import io.orcastrike.fixtures.FreePort;
import io.orcastrike.testkit.FakeDrone;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A server written in Go, over TLS. The messages are Protocol Buffers, encoded by hand. */
@Tag("machine")
@Timeout(120)
class EtcdTest {
  private static final MethodDescriptor<String, String> PUT =
      EchoServer.method("etcdserverpb.KV/Put", UNARY);
  private static final MethodDescriptor<String, String> WATCH =
      EchoServer.method("etcdserverpb.Watch/Watch", BIDI_STREAMING);
  private static final String KEY = "\n\1k";
  private static final int PUTS = 5;

  @TempDir Path folder;

  @Test
  void countsWhatEtcdCounts() throws Exception {
    String target = "127.0.0.1:" + FreePort.find();
    String metrics = "http://127.0.0.1:" + FreePort.find();
    Process etcd = startEtcd(target, metrics);
    FakeIteration it = new FakeIteration();
    try (GrpcClient client =
        GrpcClient.to("dns:///" + target)
            .credentials(
                TlsChannelCredentials.newBuilder()
                    .trustManager(folder.resolve("cert").toFile())
                    .build())
            .open(new FakeDrone())) {
      watchAndPut(client.channel(it));
      it.close();
      assertThat(it.failedSteps()).containsExactly("no key");
      assertThat(it.steps()).filteredOn(PUT.getFullMethodName()::equals).hasSize(PUTS);
      assertThat(it.counters()).containsEntry("grpc messages received", 2 * (PUTS + 1L));
      try (InputStream in = URI.create(metrics + "/metrics").toURL().openStream()) {
        assertThat(new String(in.readAllBytes(), UTF_8))
            .containsPattern("handled_total.grpc_code=\"OK\",grpc_method=\"Put\".* " + PUTS + "\n");
      }
    } finally {
      etcd.destroyForcibly().waitFor();
    }
  }

  private static void watchAndPut(GrpcChannel channel) throws Exception {
    BlockingClientCall<String, String> watch =
        ClientCalls.blockingBidiStreamingCall(channel, WATCH, DEFAULT.withWaitForReady());
    watch.write("\n\3" + KEY);
    assertThat(watch.read()).isNotNull();
    GrpcStream<String, String> changes = channel.stream(WATCH);
    changes.step("created").after(() -> changes.send("\n\3" + KEY)).await(_ -> true);
    for (int i = 0; i < PUTS; i++) {
      ClientCalls.blockingUnaryCall(channel, PUT, DEFAULT, KEY + "\22\5value");
      assertThat(watch.read()).contains("value");
      changes.step("changed").await(change -> change.contains("value"));
    }
    watch.cancel("enough", null);
    assertThatThrownBy(
            () -> ClientCalls.blockingUnaryCall(channel.step("no key"), PUT, DEFAULT, ""))
        .hasMessage("INVALID_ARGUMENT: etcdserver: key is not provided");
  }

  private Process startEtcd(String target, String metrics) throws Exception {
    String certify =
        "openssl req -x509 -newkey rsa:2048 -nodes -keyout key -out cert -subj /CN=etcd"
            + " -addext subjectAltName=IP:127.0.0.1";
    assertThat(start(certify).waitFor()).isZero();
    return start(
        ("etcd --cert-file cert --key-file key --listen-client-urls https://%1$s"
                + " --advertise-client-urls https://%1$s --listen-metrics-urls %2$s"
                + " --listen-peer-urls http://127.0.0.1:%3$s")
            .formatted(target, metrics, FreePort.find()));
  }

  private Process start(String command) throws IOException {
    return new ProcessBuilder(command.split(" ", -1))
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start();
  }
}
