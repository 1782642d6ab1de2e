package example;

import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.grpc.EchoServer;
import io.orcastrike.grpc.GrpcChannel;
import io.orcastrike.grpc.GrpcClient;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A load test in which each of 100 users sends the given words once. */
public final class EchoLoad implements LoadTest {
  public static final int USERS = 100;

  private @Nullable GrpcClient grpc;

  @Override
  public Plan plan(Parameters parameters) {
    String words = parameters.text("words", "a OK");
    parameters.text("target", "");
    return Plan.named("echo")
        .load("all", LoadProfile.iterations(USERS).users(USERS))
        .scenario("echo", it -> echo(it, words))
        .build();
  }

  @Override
  public void prepare(DroneContext drone) {
    grpc = GrpcClient.to(drone.parameters().text("target", "")).plaintext().open(drone);
  }

  private void echo(Iteration it, String words) {
    GrpcChannel channel = Objects.requireNonNull(grpc).channel(it);
    MethodDescriptor<String, String> method =
        words.contains(" b ") ? EchoServer.DOWN : EchoServer.UNARY;
    if (method.getType().serverSendsOneMessage()) {
      ClientCalls.blockingUnaryCall(channel, method, CallOptions.DEFAULT, words);
    } else {
      ClientCalls.blockingServerStreamingCall(channel, method, CallOptions.DEFAULT, words).next();
    }
  }
}
