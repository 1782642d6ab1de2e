import io.grpc.health.v1.*;
import io.orcastrike.api.*;
import io.orcastrike.grpc.*;
import io.orcastrike.http.*;

/** Sends a token and a secret to a gRPC server that quotes them. */
public class Rejected implements LoadTest {
  private Parameters parameters;
  private Http http;
  private GrpcClient grpc;

  @Override
  public Plan plan(Parameters given) {
    parameters = given;
    return Plan.named("rejected")
        .load("load", LoadProfile.iterations(1))
        .scenario("call", this::call)
        .build();
  }

  @Override
  public void prepare(DroneContext drone) {
    http = Http.to(parameters.text("url")).sharedConnections(1).open(drone);
    grpc = GrpcClient.to(parameters.text("target")).plaintext().open(drone);
  }

  private void call(Iteration it) throws Exception {
    String token = http.user(it).post("/issue/grpc").json("/token", String.class);
    GrpcChannel channel =
        grpc.channel(it)
            .header("authorization", "Bearer " + token)
            .header("x-source", "db://ann:" + parameters.secret("login").reveal() + "@host");
    HealthGrpc.newBlockingStub(channel).check(HealthCheckRequest.getDefaultInstance());
  }
}
