package io.orcastrike.grpc;

import static io.grpc.CallOptions.DEFAULT;
import static io.grpc.stub.ClientCalls.blockingUnaryCall;
import static io.orcastrike.grpc.EchoServer.UNARY;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Attributes;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import io.orcastrike.testkit.FakeDrone;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A name with three addresses, which DNS rotates with each answer. */
@Timeout(60)
@Tag("slow")
class AddressesTest {
  private final List<EchoServer> pods =
      List.of(new EchoServer(), new EchoServer(), new EchoServer());
  private final List<EquivalentAddressGroup> addresses = new ArrayList<>();
  private final Dns dns = new Dns();
  private final GrpcBuilder builder = GrpcClient.to("pods.test:1").plaintext();

  AddressesTest() throws IOException {
    pods.forEach(
        pod -> addresses.add(new EquivalentAddressGroup(pod.server.getListenSockets().getFirst())));
    NameResolverRegistry.getDefaultRegistry().register(dns);
  }

  @AfterEach
  void close() {
    NameResolverRegistry.getDefaultRegistry().deregister(dns);
    pods.forEach(EchoServer::close);
  }

  @Test
  void spreadsSharedChannels() {
    assertThat(callsOfSixUsers(builder.channels(6))).containsExactly(2, 2, 2);
  }

  @Test
  void spreadsUsers() {
    assertThat(callsOfSixUsers(builder.channelPerUser())).containsExactly(2, 2, 2);
  }

  @Test
  void spreadsChannelsOfDeadAddress() throws Exception {
    pods.getFirst().server.shutdownNow().awaitTermination();
    assertThat(callsOfSixUsers(builder.channels(6))).containsExactly(0, 3, 3);
  }

  private List<Integer> callsOfSixUsers(GrpcBuilder settings) {
    try (GrpcClient client = settings.open(new FakeDrone())) {
      for (int user = 0; user < 6; user++) {
        try (FakeIteration it = new FakeIteration(user)) {
          blockingUnaryCall(client.channel(it), UNARY, DEFAULT, "a OK");
        }
      }
    }
    return pods.stream().map(pod -> pod.peers.size()).toList();
  }

  private synchronized List<EquivalentAddressGroup> answer() {
    Collections.rotate(addresses, -1);
    return List.copyOf(addresses);
  }

  private final class Dns extends NameResolverProvider {
    @Override
    protected boolean isAvailable() {
      return true;
    }

    @Override
    protected int priority() {
      return 10;
    }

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
          listener.onAddresses(answer(), Attributes.EMPTY);
        }

        @Override
        public void shutdown() {}
      };
    }
  }
}
