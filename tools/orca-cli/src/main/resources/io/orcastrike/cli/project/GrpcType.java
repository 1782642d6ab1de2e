package $PACKAGE;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Rate.perSecond;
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

/** Calls a gRPC method 20 times per second. */
public final class $TYPE implements LoadTest {
  private Server ownTarget;
  private GrpcClient grpc;

  @Override
  public Plan plan(Parameters parameters) {
    double rate = parameters.number("rate", 20);
    return Plan.named("$NAME")
        .load(
            "visitors",
            arrivalRate(perSecond(0)).rampTo(perSecond(rate), ofSeconds(2)).hold(ofSeconds(8)))
        .scenario("visit", this::visit)
        .threshold(p95().eachRequest().below(ofMillis(500)).over(ofSeconds(5)))
        .threshold(errorRate().below(0.01))
        .threshold(errorRate().iterations().below(0.01))
        .build();
  }

  /** Uses the target given by --param target=host:port, or starts one in this process. */
  @Override
  public Map<String, String> setUp(Parameters parameters) throws IOException {
    String given = parameters.text("target", "");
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

  void visit(Iteration it) throws Exception {
    var greeter = GreeterGrpc.newBlockingStub(grpc.channel(it));
    GreetReply reply = greeter.greet(GreetRequest.newBuilder().setName("Ann").build());
    it.check("greeted", reply.getText().contains("Ann"));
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
