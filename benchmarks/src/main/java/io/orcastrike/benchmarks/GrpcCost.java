package io.orcastrike.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.grpc.GrpcClient;
import io.orcastrike.testkit.FakeDrone;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * The processor time of a unary gRPC call in an iteration, beside a bare loop on the same stub,
 * with and without the deadline that Orca sets. The server runs in another process.
 */
public final class GrpcCost {
  private static final int USERS = 32;
  private static final int CALLS = 32_000;
  private static final int WARM_UP_ROUNDS = 2;
  private static final byte[] REQUEST = new byte[100];
  private static final LongAdder ANSWERED = new LongAdder();
  private static final MethodDescriptor<byte[], byte[]> ECHO =
      MethodDescriptor.newBuilder(new Bytes(), new Bytes())
          .setFullMethodName("bench.Echo/Echo")
          .setType(MethodDescriptor.MethodType.UNARY)
          .build();

  private GrpcCost() {}

  private interface Round {
    void run() throws InterruptedException;
  }

  /** Runs it; the argument is the number of rounds. */
  public static void main(String[] arguments) throws Exception {
    int rounds = Programs.rounds(arguments);
    Process server = FreshJvm.start(EchoServer.class);
    try {
      compare("127.0.0.1:" + server.inputReader(UTF_8).readLine(), rounds);
    } finally {
      server.destroyForcibly();
    }
  }

  private static void compare(String target, int rounds) throws InterruptedException {
    ManagedChannel bare =
        Grpc.newChannelBuilder(target, InsecureChannelCredentials.create()).build();
    try (GrpcClient grpc = GrpcClient.to(target).plaintext().open(new FakeDrone())) {
      RunPlan plan =
          Loads.plan(
              LoadProfile.iterations(CALLS).users(USERS),
              it -> call(grpc.channel(it), CallOptions.DEFAULT));
      Map<String, Round> ways = new LinkedHashMap<>();
      ways.put("bare loop", () -> loop(bare, () -> CallOptions.DEFAULT));
      ways.put(
          "bare loop, deadline",
          () -> loop(bare, () -> CallOptions.DEFAULT.withDeadlineAfter(30, TimeUnit.SECONDS)));
      ways.put("Orca", () -> Loads.run(plan, System.nanoTime(), 10_000_000, _ -> {}));
      Map<String, List<Double>> costs = new LinkedHashMap<>();
      for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
        for (Map.Entry<String, Round> way : ways.entrySet()) {
          double cost = microsPerCall(way.getValue());
          if (round >= 0) {
            costs.computeIfAbsent(way.getKey(), _ -> new ArrayList<>()).add(cost);
          }
        }
      }
      costs.forEach(GrpcCost::print);
    } finally {
      bare.shutdownNow();
    }
  }

  private static void print(String way, List<Double> costs) {
    List<Double> sorted = costs.stream().sorted().toList();
    System.out.printf(
        Locale.ROOT,
        "%-20s %6.1f µs of CPU per call (%.1f to %.1f)%n",
        way,
        sorted.get(sorted.size() / 2),
        sorted.getFirst(),
        sorted.getLast());
  }

  private static double microsPerCall(Round round) throws InterruptedException {
    long before = Programs.cpuNanos();
    round.run();
    long used = Programs.cpuNanos() - before;
    long answered = ANSWERED.sumThenReset();
    if (answered != CALLS) {
      throw new IllegalStateException("%s of %s calls succeeded".formatted(answered, CALLS));
    }
    return used / 1e3 / CALLS;
  }

  private static void loop(Channel channel, Supplier<CallOptions> options) {
    try (ExecutorService users = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int user = 0; user < USERS; user++) {
        users.execute(
            () -> {
              for (int i = 0; i < CALLS / USERS; i++) {
                call(channel, options.get());
              }
            });
      }
    }
  }

  private static void call(Channel channel, CallOptions options) {
    ClientCalls.blockingUnaryCall(channel, ECHO, options, REQUEST);
    ANSWERED.increment();
  }

  /** Prints its port, and serves until its input ends. */
  public static final class EchoServer {
    private EchoServer() {}

    /** Starts the server. */
    public static void main(String[] arguments) throws IOException {
      ServerCalls.UnaryMethod<byte[], byte[]> echo =
          (request, response) -> {
            response.onNext(request);
            response.onCompleted();
          };
      Server server =
          NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
              .directExecutor()
              .addService(
                  ServerServiceDefinition.builder("bench.Echo")
                      .addMethod(ECHO, ServerCalls.asyncUnaryCall(echo))
                      .build())
              .build()
              .start();
      System.out.println(server.getPort());
      System.in.readAllBytes();
      server.shutdownNow();
    }
  }

  private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {
    @Override
    public InputStream stream(byte[] value) {
      return new ByteArrayInputStream(value);
    }

    @Override
    public byte[] parse(InputStream in) {
      try {
        return in.readNBytes(REQUEST.length);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
