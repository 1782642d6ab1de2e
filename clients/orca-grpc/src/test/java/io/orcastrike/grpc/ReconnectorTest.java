package io.orcastrike.grpc;

import static io.grpc.CallOptions.DEFAULT;
import static io.grpc.stub.ClientCalls.blockingUnaryCall;
import static io.orcastrike.grpc.EchoServer.UNARY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Attributes;
import io.grpc.ConnectivityState;
import io.grpc.EquivalentAddressGroup;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.NameResolver;
import io.orcastrike.fixtures.FreePort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A name whose first address is dead. Only a channel that starts afresh learns of a second. */
@Timeout(60)
@Tag("slow")
class ReconnectorTest {
  private final EchoServer server = new EchoServer();
  private final List<EquivalentAddressGroup> addresses = new CopyOnWriteArrayList<>();
  private final AtomicInteger starts = new AtomicInteger();
  private final AtomicLong now = new AtomicLong();
  private final ManagedChannel channel;

  @SuppressWarnings("deprecation") // as in GrpcBuilder
  ReconnectorTest() throws IOException {
    addresses.add(new EquivalentAddressGroup(new InetSocketAddress("127.0.0.1", FreePort.find())));
    channel =
        Reconnector.build(
            ManagedChannelBuilder.forTarget("pods.test:1")
                .usePlaintext()
                .nameResolverFactory(new Dns()),
            now::get);
  }

  @AfterEach
  void close() {
    channel.shutdownNow();
    server.close();
  }

  @Test
  void firstCallAfterOutageSucceeds() throws Exception {
    callInVain();
    addServer();
    now.addAndGet(Duration.ofSeconds(1).toNanos());
    assertThat(call()).isEqualTo("a");
  }

  @Test
  void reconnectsOnlyOnceASecond() throws Exception {
    for (int i = 0; i < 30; i++) {
      callInVain();
      now.addAndGet(Duration.ofMillis(100).toNanos());
    }
    assertThat(starts).hasValue(3);
  }

  @Test
  void keepsConnectionWhileOtherAddressIsDown() {
    addServer();
    for (int i = 0; i < 5; i++) {
      assertThat(call()).isEqualTo("a");
      now.addAndGet(Duration.ofSeconds(2).toNanos());
    }
    assertThat(Set.copyOf(server.peers)).hasSize(1);
  }

  private void addServer() {
    addresses.add(new EquivalentAddressGroup(server.server.getListenSockets().getFirst()));
  }

  private String call() {
    return blockingUnaryCall(channel, UNARY, DEFAULT, "a OK");
  }

  /** A call fails just before its channel's state changes, so this also waits for the change. */
  private void callInVain() throws InterruptedException {
    assertThatThrownBy(this::call).hasMessageStartingWith("UNAVAILABLE");
    CountDownLatch failed = new CountDownLatch(1);
    channel.notifyWhenStateChanged(ConnectivityState.CONNECTING, failed::countDown);
    failed.await();
  }

  private final class Dns extends NameResolver.Factory {
    @Override
    public String getDefaultScheme() {
      return "dns";
    }

    @Override
    public NameResolver newNameResolver(URI target, NameResolver.Args args) {
      return new NameResolver() {
        @Override
        public String getServiceAuthority() {
          return "pods.test:1";
        }

        @Override
        public void start(Listener listener) {
          starts.incrementAndGet();
          listener.onAddresses(List.copyOf(addresses), Attributes.EMPTY);
        }

        @Override
        public void shutdown() {}
      };
    }
  }
}
