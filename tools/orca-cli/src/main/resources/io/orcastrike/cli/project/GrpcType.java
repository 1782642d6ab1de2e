package $PACKAGE;

import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.p95;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.grpc.GrpcClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import $PACKAGE.proto.GreetReply;
import $PACKAGE.proto.GreetRequest;
import $PACKAGE.proto.GreeterGrpc;

/** Simulates 50 users. To test your service, change ADDRESS and the method visit. */
public final class $TYPE implements LoadTest {
  /** Your service, such as "shop.example:50051". If empty, a built-in server is tested. */
  private static final String ADDRESS = "";

  private Server ownTarget;
  private GrpcClient grpc;

  @Override
  public Plan plan(Parameters parameters) {
    int users = parameters.integer("users", 50);
    boolean isExample = parameters.text("target", ADDRESS).isEmpty();
    return Plan.named("$NAME" + (isExample ? " on its built-in example server" : ""))
        .load(
            "visitors",
            users(0).rampTo(users, ofSeconds(2)).hold(ofSeconds(10)).warmUp(ofSeconds(2)))
        .scenario("visit", this::visit)
        .threshold(p95().eachRequest().below(ofMillis(500)).over(ofSeconds(10)))
        .threshold(errorRate().below(0.01))
        .threshold(errorRate().iterations().below(0.01))
        .build();
  }

  /** Uses --param target=..., or else ADDRESS, or else starts the built-in server. */
  @Override
  public Map<String, String> setUp(Parameters parameters) throws IOException {
    String given = parameters.text("target", ADDRESS);
    return Map.of("target", given.isEmpty() ? startTarget() : given);
  }

  @Override
  public void tearDown(Parameters parameters, Map<String, String> values) {
    if (ownTarget != null) {
      ownTarget.shutdownNow();
    }
  }

  @Override
  public void prepare(DroneContext context) {
    grpc = GrpcClient.to(context.values().get("target")).plaintext().open(context);
  }

  /** The scenario: what one user does during one visit. */
  void visit(Iteration it) throws Exception {
    var greeter = GreeterGrpc.newBlockingStub(grpc.channel(it));
    GreetReply reply = greeter.greet(GreetRequest.newBuilder().setName("Ann").build());
    it.check("greeted", reply.getText().contains("Ann"));
    it.pause(ofSeconds(1), ofSeconds(3));
  }

  private String startTarget() throws IOException {
    var greeter =
        new GreeterGrpc.GreeterImplBase() {
          @Override
          public void greet(GreetRequest request, StreamObserver<GreetReply> replies) {
            replies.onNext(GreetReply.newBuilder().setText("hello " + request.getName()).build());
            replies.onCompleted();
          }
        };
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    ownTarget = NettyServerBuilder.forAddress(address).addService(greeter).build().start();
    return "localhost:" + ownTarget.getPort();
  }
}
