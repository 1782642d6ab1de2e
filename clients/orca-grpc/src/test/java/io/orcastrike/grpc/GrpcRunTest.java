package io.orcastrike.grpc;

import static io.orcastrike.fixtures.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.assertj.core.api.Assertions.tuple;

import example.EchoLoad;
import io.grpc.CallCredentials;
import io.grpc.CallOptions;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Rate;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Run;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.fixtures.TestSwarm;
import io.orcastrike.maven.Artifact;
import io.orcastrike.maven.Machine;
import io.orcastrike.maven.MavenLoader;
import io.orcastrike.maven.RepositoryFolder;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.Verdict;
import io.orcastrike.testkit.OrcaAssertions;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole runs against grpc-java's server. */
@Timeout(120)
class GrpcRunTest {
  @TempDir Path requestLog;

  /** The server answers nobody until all users are waiting, far more than there are carriers. */
  @Test
  @Tag("slow")
  void slowCallsDoNotStallOtherUsers() throws Exception {
    try (EchoServer server = new EchoServer();
        Run run = start(local(EchoLoad::new), server, "hold")) {
      List<ServerCall<String, String>> waiting = new ArrayList<>();
      while (waiting.size() < EchoLoad.USERS) {
        waiting.add(server.held.take());
      }
      waiting.forEach(EchoServer::answer);
      OrcaAssertions.assertThat(run.await())
          .hasNoErrors()
          .succeededIterations()
          .isEqualTo(EchoLoad.USERS);
    }
  }

  @Test
  @Tag("slow")
  void namesTheServiceThatWasCalled() throws Exception {
    try (EchoServer server = new EchoServer();
        Run run = start(local(EchoLoad::new), server, "UNAVAILABLE")) {
      assertThat(run.await().info().targets()).containsExactly("grpc://" + server.target());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"UNAVAILABLE", "a b UNAVAILABLE"}) // thrown, and never read
  @Tag("slow")
  void countsEachFailureOnce(String words) throws Exception {
    try (EchoServer server = new EchoServer();
        Run run = start(local(EchoLoad::new), server, words)) {
      RunReport report = run.await();
      OrcaAssertions.assertThat(report)
          .doesNotHaveVerdict(Verdict.PASSED)
          .hasError("UNAVAILABLE: no")
          .failedIterations()
          .isEqualTo(EchoLoad.USERS);
      assertThat(report.errors())
          .extracting(group -> group.key().status(), ErrorGroup::count)
          .containsExactly(tuple(14, (long) server.peers.size()));
      assertThat(report.measured().statuses())
          .isEqualTo(Map.of("UNAVAILABLE", (long) server.peers.size()));
      assertThat(report.measured().timeouts()).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("slow")
  void timesTheFirstMessageFromWhenTheArrivalWasDue(boolean byStub) throws Exception {
    LoadProfile queue =
        LoadProfile.arrivalRate(Rate.perSecond(2))
            .hold(Duration.ofSeconds(2))
            .maxInFlight(1, ArrivalRate.WhenFull.QUEUE);
    Stats all =
        measure(
            queue,
            (channel, it) -> {
              if (byStub) {
                readAll(channel.step("news"), "a OK");
              } else {
                channel.step("news").stream(EchoServer.DOWN, "a").step("a").await("a"::equals);
              }
              it.pause(
                  Duration.ofMillis(it.number() == 0 ? 1_300 : 0)); // the next is due after 500 ms
            });

    assertThat(all.step("news > first message").max().orElseThrow())
        .isGreaterThan(Duration.ofMillis(790));
  }

  @Test
  @Tag("slow")
  void logsTheAddressOfEveryKindOfCall() throws Exception {
    measure(
        LoadProfile.iterations(1),
        (channel, _) -> {
          ClientCalls.blockingUnaryCall(
              channel.step("one"), EchoServer.UNARY, CallOptions.DEFAULT, "a OK");
          readAll(channel.step("many"), "a OK");
          channel.step("news").stream(EchoServer.DOWN, "a").step("a").await("a"::equals);
        });

    try (Stream<Path> files = Files.list(requestLog)) {
      assertThat(Files.readAllLines(files.findFirst().orElseThrow()))
          .filteredOn(row -> row.contains(",t.Echo/"))
          .hasSize(3);
    }
  }

  @Test
  void reportsStatusesSizesAndTimeouts() throws Exception {
    Stats all =
        measure(
            LoadProfile.iterations(1),
            (channel, _) -> {
              ClientCalls.blockingUnaryCall(
                  channel.step("one"), EchoServer.UNARY, CallOptions.DEFAULT, "four OK");
              readAll(channel.step("many"), "ab cde OK");
              assertThatRuntimeException()
                  .isThrownBy(
                      () ->
                          readAll(channel.step("none").expect(Status.Code.NOT_FOUND), "NOT_FOUND"));
              CallOptions brief = CallOptions.DEFAULT.withDeadlineAfter(Duration.ofMillis(50));
              ClientCalls.blockingUnaryCall(channel.step("late"), EchoServer.UNARY, brief, "hold");
            });

    assertThat(all.statuses())
        .isEqualTo(Map.of("OK", 2L, "NOT_FOUND", 1L, "DEADLINE_EXCEEDED", 1L));
    assertThat(List.of(all.step("one"), all.step("many")))
        .extracting(Stats::sentBytes, Stats::receivedBytes)
        .containsExactly(tuple(7L, 4L), tuple(9L, 5L));
    assertThat(all.failed()).isOne();
    assertThat(all.timeouts()).isOne();
  }

  @Test
  @Tag("slow")
  void countsEachStreamAsOneRequestThatRejectionFails() throws Exception {
    Stats all =
        measure(
            LoadProfile.iterations(1),
            (channel, _) -> {
              channel.step("closed").stream(EchoServer.DOWN, "hold").close();
              channel.step("silent").stream(EchoServer.DOWN, "hold");
              GrpcChannel lenient = channel.step("expected").expect(Status.Code.NOT_FOUND);
              var streams =
                  List.of(
                      lenient.stream(EchoServer.DOWN, "NOT_FOUND"),
                      channel.step("lost").stream(EchoServer.DOWN, "a INTERNAL"),
                      channel.step("rejected").stream(EchoServer.DOWN, "ABORTED"));
              until(() -> streams.stream().noneMatch(GrpcStream::isOpen));
            });

    assertThat(Stream.of("closed", "silent", "expected", "lost").map(all::step))
        .extracting(Stats::count, Stats::failed)
        .containsOnly(tuple(1L, 0L));
    assertThat(all.step("rejected").failed()).isOne();
    assertThat(all.count()).isEqualTo(5);
    assertThat(all.statuses()).isEqualTo(Map.of("NOT_FOUND", 1L, "ABORTED", 1L));
  }

  @Test
  @Tag("slow")
  void timesUploadUntilItsReplyButChatOnlyUntilItIsOpen() throws Exception {
    Duration work = Duration.ofMillis(300);
    Stats all =
        measure(
            LoadProfile.iterations(1),
            (channel, _) -> {
              var upload = channel.step("upload").stream(EchoServer.UP);
              var chat = channel.step("chat").stream(EchoServer.BOTH);
              long opened = System.nanoTime();
              until(() -> System.nanoTime() - opened > work.toNanos());
              chat.step("answer").after(() -> chat.send("a OK")).await("a"::equals);
              upload.step("stored").after(() -> upload.send("a OK")).await("a"::equals);
              until(() -> !upload.isOpen());
            });

    assertThat(all.step("upload").max().orElseThrow())
        .isGreaterThan(all.step("chat").max().orElseThrow().plus(work.dividedBy(2)));
    assertThat(all.step("upload").sentBytes()).isEqualTo(4);
    assertThat(all.step("answer").kind()).isEqualTo(Stats.Kind.REQUEST);
    assertThat(List.of(all.count(), all.failed())).containsExactly(3L, 0L);
    assertThat(all.step("upload > stored").count()).isOne();
  }

  @Test
  @Tag("slow")
  void leavesPausesBeforeTheLastSendOutOfAnUpload() throws Exception {
    Duration pause = Duration.ofSeconds(2);
    Stats all =
        measure(
            LoadProfile.iterations(1),
            (channel, it) -> {
              readAll(channel, "connected OK");
              var upload = channel.step("upload").stream(EchoServer.UP);
              it.pause(pause);
              upload.send("a OK");
              upload.step("stored").await("a"::equals);
            });

    assertThat(all.step("upload").max().orElseThrow()).isLessThan(pause);
  }

  @Test
  @Tag("slow")
  void countsUploadThatOutlastsTheRunAsNoSuccess() throws Exception {
    Stats all =
        measure(
            LoadProfile.users(2).hold(Duration.ofSeconds(3)).grace(Duration.ofSeconds(1)),
            new Body() {
              private final AtomicBoolean isFirst = new AtomicBoolean(true);

              @Override
              public void run(GrpcChannel channel, Iteration it) throws Exception {
                if (isFirst.getAndSet(false)) {
                  channel.step("stuck").stream(EchoServer.UP).step("reply").await(_ -> true);
                } else {
                  channel.step("cut off").stream(EchoServer.UP);
                  it.pause(Duration.ofMinutes(1));
                }
              }
            });

    assertThat(all.step("stuck").failed()).isOne();
    assertThat(List.of(all.count(), all.failed())).containsExactly(1L, 1L);
  }

  private static void readAll(GrpcChannel channel, String words) {
    ClientCalls.blockingServerStreamingCall(channel, EchoServer.DOWN, CallOptions.DEFAULT, words)
        .forEachRemaining(_ -> {});
  }

  private interface Body {
    void run(GrpcChannel channel, Iteration it) throws Exception;
  }

  private Stats measure(LoadProfile load, Body body) throws Exception {
    class Load implements LoadTest {
      private GrpcClient grpc;

      @Override
      public Plan plan(Parameters parameters) {
        return Plan.named("calls")
            .load("load", load)
            .scenario("call", it -> body.run(grpc.channel(it), it))
            .build();
      }

      @Override
      public void prepare(DroneContext drone) {
        grpc = GrpcClient.to(drone.parameters().text("target")).plaintext().open(drone);
      }
    }
    try (EchoServer server = new EchoServer();
        Run run =
            local(Load::new).requestLog(requestLog).parameter("target", server.target()).start()) {
      return run.await().measured();
    }
  }

  @Test
  @Tag("slow")
  void masksSecretsInLoginsAndNames() throws Exception {
    try (EchoServer server = new EchoServer();
        Run run =
            start(local(Login::new).secrets(name -> Optional.of("s3cret-" + name)), server, "")) {
      RunReport report = run.await();

      assertThat(server.headers.toString()).contains("Bearer s3cret-token");
      assertThat(report.toString())
          .contains("as *** > first message", "was ***")
          .doesNotContain("s3cret");
    }
  }

  @Test
  @Tag("slow")
  void masksTheTokensOfHeadersInterceptorsAndCredentialsInErrors() throws Exception {
    Metadata attached = CallSettings.with(new Metadata(), "x-api-key", "abracadabra");
    attached.put(Metadata.Key.of("password-bin", Metadata.BINARY_BYTE_MARSHALLER), new byte[1]);
    var interceptor = MetadataUtils.newAttachHeadersInterceptor(attached);
    var credentials =
        new CallCredentials() {
          @Override
          public void applyRequestMetadata(
              RequestInfo info, Executor executor, MetadataApplier applier) {
            Metadata headers =
                CallSettings.with(new Metadata(), "authorization", "Bearer swordfish");
            executor.execute(() -> applier.apply(headers));
          }
        };
    measure(
        LoadProfile.iterations(1),
        (channel, _) -> {
          var withHeader = channel.header("authorization", "Bearer opensesame");
          ClientCalls.blockingServerStreamingCall(
                  ClientInterceptors.intercept(withHeader, interceptor),
                  EchoServer.DOWN,
                  CallOptions.DEFAULT.withCallCredentials(credentials),
                  "a OK")
              .forEachRemaining(_ -> {});
          throw new IllegalStateException("rejected opensesame abracadabra swordfish");
        });

    try (Stream<Path> files = Files.list(requestLog)) {
      assertThat(files.findFirst().orElseThrow()).content().contains("rejected *** *** ***");
    }
  }

  /** Logs in, names its step after a secret, and fails with one that the server sent back. */
  private static final class Login implements LoadTest {
    private Parameters parameters;
    private GrpcClient grpc;

    @Override
    public Plan plan(Parameters given) {
      parameters = given;
      return Plan.named("login")
          .load("once", LoadProfile.iterations(1))
          .scenario("login", this::logIn)
          .build();
    }

    @Override
    public void prepare(DroneContext drone) {
      grpc =
          GrpcClient.to(parameters.text("target"))
              .plaintext()
              .header("authorization", "Bearer " + secret("token"))
              .open(drone);
    }

    private void logIn(Iteration it) {
      GrpcChannel channel = grpc.channel(it).step("as " + secret("step"));
      Iterator<String> replies =
          ClientCalls.blockingServerStreamingCall(
              channel, EchoServer.DOWN, CallOptions.DEFAULT, secret("token") + " OK");
      throw new IllegalStateException("was " + replies.next());
    }

    private String secret(String name) {
      return parameters.secret(name).reveal();
    }
  }

  @Test
  @Tag("machine")
  void runsOnSwarmByCoordinatesAndLeavesNoThreads(@TempDir Path folder) throws Exception {
    RepositoryFolder repository = deploy(new RepositoryFolder(folder.resolve("repository")));
    MavenLoader loader =
        Machine.in(folder.resolve("machine")).loader().repository("acme", repository.url()).build();
    InProcessTransport transport = new InProcessTransport();
    String test = "com.acme:echo:1:" + EchoLoad.class.getName();
    try (EchoServer server = new EchoServer();
        TestSwarm swarm = TestSwarm.of(2, loader, test, () -> transport)) {
      for (int runs = 1; runs <= 2; runs++) {
        try (Run run = start(swarm.test(), server, "a OK")) {
          RunReport report = run.await();
          OrcaAssertions.assertThat(report)
              .hasNoErrors()
              .succeededIterations()
              .isEqualTo(EchoLoad.USERS);
          OrcaAssertions.assertThat(report).step("t.Echo/One").count().isEqualTo(EchoLoad.USERS);
          assertThat(server.peers).hasSize(runs * EchoLoad.USERS);
          assertThat(server.peers.stream().distinct()).hasSize(runs * 2);
        }
      }
      for (Thread thread : Thread.getAllStackTraces().keySet()) {
        ClassLoader owner = thread.getContextClassLoader();
        if (owner != null && "test".equals(owner.getName())) {
          assertThat(thread.join(Duration.ofSeconds(30))).as(thread.getName()).isTrue();
        }
      }
    }
  }

  private static Orca.Builder local(Supplier<LoadTest> test) {
    return Orca.test(test).clock(new FreezeProofClock());
  }

  private static Run start(Orca.Builder test, EchoServer server, String words) throws Exception {
    return test.parameter("target", server.target()).parameter("words", words).start();
  }

  /** Deploys the test and gRPC's jars. The test also needs this module, which the host has. */
  private static RepositoryFolder deploy(RepositoryFolder repository) throws IOException {
    Artifact test = Artifact.of("com.acme:echo:1").needing("io.orcastrike:orca-grpc:0");
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      String name = new File(entry).getName();
      if (name.matches("(grpc|guava|failureaccess|perfmark|gson)-.*\\.jar")) {
        repository.deploy(
            Artifact.of("org.lib:" + name + ":1"), Files.readAllBytes(Path.of(entry)));
        test = test.needing("org.lib:" + name + ":1");
      }
    }
    return repository.deploy(test, jar(Path.of("target/test-classes")));
  }

  private static byte[] jar(Path classes) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JarOutputStream jar = new JarOutputStream(bytes);
        Stream<Path> files = Files.walk(classes)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        jar.putNextEntry(new JarEntry(classes.relativize(file).toString().replace('\\', '/')));
        Files.copy(file, jar);
      }
    }
    return bytes.toByteArray();
  }
}
