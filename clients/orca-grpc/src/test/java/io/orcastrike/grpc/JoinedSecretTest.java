package io.orcastrike.grpc;

import static io.grpc.CallOptions.DEFAULT;
import static io.grpc.stub.ClientCalls.blockingUnaryCall;
import static io.orcastrike.grpc.EchoServer.BOTH;
import static io.orcastrike.grpc.EchoServer.UNARY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.Parameters;
import io.orcastrike.api.Secret;
import io.orcastrike.api.UsageException;
import io.orcastrike.testkit.FakeDrone;
import io.orcastrike.testkit.FakeIteration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class JoinedSecretTest {
  @Test
  void refusesAJoinedSecretInHeadersAndMessagesButSendsTheSecretItself() throws Exception {
    Parameters parameters = Parameters.of(Map.of(), _ -> Optional.of("k3y9Zq7w"));
    Secret secret = parameters.secret("key");
    try (EchoServer server = new EchoServer();
        FakeDrone drone = new FakeDrone(parameters, Map.of());
        FakeIteration it = new FakeIteration()) {
      GrpcChannel channel = GrpcClient.to(server.target()).plaintext().open(drone).channel(it);
      GrpcChannel joined = channel.header("authorization", "Bearer " + secret);
      List<ThrowingCallable> places =
          List.of(
              () -> blockingUnaryCall(joined, UNARY, DEFAULT, "a"),
              () -> joined.stream(BOTH),
              () -> blockingUnaryCall(channel, UNARY, DEFAULT, "key " + secret),
              () -> channel.stream(BOTH).send("key " + secret));

      assertThat(places)
          .allSatisfy(place -> assertThatThrownBy(place).isInstanceOf(UsageException.class));
      assertThat(blockingUnaryCall(channel.header("key", secret), UNARY, DEFAULT, "a OK"))
          .isEqualTo("a");
    }
  }
}
