package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.core.config.DroneInfo;
import io.orcastrike.core.config.DroneInfo.State;
import io.orcastrike.core.config.DroneLimits;
import io.orcastrike.core.config.LossPolicy;
import io.orcastrike.core.config.RunState;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.config.SwarmInfo;
import io.orcastrike.core.config.SwarmInfo.SwarmRun;
import io.orcastrike.core.internal.protocol.Channels;
import io.orcastrike.core.internal.protocol.Codec;
import io.orcastrike.core.internal.protocol.Envelope;
import io.orcastrike.core.internal.protocol.Header;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.protocol.RefusalKind;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.core.loader.AllowListLoader;
import io.orcastrike.core.loader.ClassPathLoader;
import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.core.transport.SigningKeys;
import io.orcastrike.core.transport.SigningTransport;
import io.orcastrike.core.transport.VerifyingTransport;
import io.orcastrike.fixtures.Await;
import io.orcastrike.fixtures.FaultyTransport;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.ResultSink;
import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Drones that several teams share: no run can block them, and an operator sees who has them. */
@Timeout(90)
@Tag("slow")
class SharedSwarmTest {
  private final Clock clock = new FreezeProofClock();
  private final OwnClock own = new OwnClock(clock, new AtomicLong(), 0);
  private final InProcessTransport transport = new InProcessTransport();
  private final Swarm swarm =
      Swarm.on(transport).namespace("tests").timeScale(0.1).quorumWithin(Duration.ofMinutes(1));
  private final ClassPathLoader loader = new ClassPathLoader(Visits::new);
  private final List<SwarmDrone> drones = new ArrayList<>();
  private final CountDownLatch loading = new CountDownLatch(1);
  private final CountDownLatch hanging = new CountDownLatch(1);
  private final Semaphore stuck = new Semaphore(0);

  @TempDir Path folder;

  private final class Visits implements LoadTest {
    private String hang = "";

    @Override
    public Plan plan(Parameters parameters) {
      hang = parameters.text("hang", "");
      Duration length = parameters.duration("length", Duration.ofSeconds(1));
      Duration think = parameters.duration("think", Duration.ofMillis(1));
      LoadProfile load =
          parameters.flag("users", false)
              ? users(2).hold(length).grace(Duration.ofHours(8))
              : arrivalRate(perSecond(parameters.number("rate", 2)))
                  .hold(length)
                  .grace(Duration.ofHours(8));
      return Plan.named("visits")
          .load("load", load)
          .scenario(
              "visit",
              it -> {
                it.step("page", loading::countDown);
                it.pause(think);
                it.step("page", () -> {});
              })
          .build();
    }

    @Override
    public Map<String, String> setUp(Parameters parameters) {
      hangIn("setUp");
      hangIn("setUp and tearDown");
      return Map.of();
    }

    @Override
    public void tearDown(Parameters parameters, Map<String, String> values) {
      hangIn("setUp and tearDown");
    }

    @Override
    public void prepare(DroneContext drone) throws InterruptedException {
      hangIn("prepare");
      if (hang.equals("politely")) {
        hanging.countDown();
        stuck.acquire();
      }
    }

    @Override
    public void cleanup() {
      hangIn("cleanup");
    }

    private void hangIn(String method) {
      if (hang.equals(method)) {
        hanging.countDown();
        stuck.acquireUninterruptibly();
      }
    }
  }

  @AfterEach
  void endDrones() throws InterruptedException {
    stuck.release(100);
    drones.forEach(SwarmDrone::close);
    for (SwarmDrone drone : drones) {
      drone.await();
    }
    transport.close();
  }

  @Test
  void runTellsItsStateAndWhyItWaits() throws Exception {
    Run run = lead().parameter("hang", "setUp and tearDown").parameter("length", "1h").start();
    Await.until(() -> run.waitingReason().orElse("").contains("none answered"));
    assertThat(run.state()).isEqualTo(RunState.WAITING_FOR_DRONES);

    start(drone("a"));
    hanging.await();
    assertThat(run.state()).isEqualTo(RunState.SETTING_UP);

    stuck.release();
    Await.until(() -> run.state() == RunState.RUNNING);
    assertThat(run.waitingReason()).isEmpty();

    run.abort("cancelled");
    Await.until(stuck::hasQueuedThreads);
    assertThat(run.state()).isEqualTo(RunState.FINISHING);

    stuck.release();
    run.await();
    assertThat(run.state()).isEqualTo(RunState.ENDED);
  }

  @Test
  void runThatExceedsTheLimitsOfAllDronesIsNotSetUp() throws Exception {
    start(drone("a").limits(DroneLimits.NONE.maxRate(1)));
    stuck.release();

    RunReport report = lead().parameter("hang", "setUp").start().await();

    assertThat(report.reasons().getFirst()).contains("a refused: the drone's rate limit is 1/s");
    assertThat(hanging.getCount()).isOne();
  }

  @Test
  void runThatNoDroneIsAllowedToLoadIsNeitherSetUpNorTornDown() throws Exception {
    start(Orca.drone(AllowListLoader.of(folder), swarm).clock(clock).name("a"));
    stuck.release(2);

    RunReport report = lead().parameter("hang", "setUp and tearDown").start().await();

    assertThat(report.verdict()).isEqualTo(Verdict.NO_QUORUM);
    assertThat(report.reasons().getFirst()).contains("a refused: this drone may not run");
    assertThat(hanging.getCount()).isOne();
  }

  @Test
  void runPassesOnTheDroneThatIsAllowedToLoadIt() throws Exception {
    start(Orca.drone(AllowListLoader.of(folder), swarm).clock(clock).name("a"));
    start(drone("b"));

    RunReport report = lead().start().await();

    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.PASSED);
    assertThat(report.info().drones()).containsExactly("b");
  }

  @Test
  void runTellsOfALongSetUpAndOfADroneThatWasReplacedInIt() throws Exception {
    start(drone("a"));
    CountDownLatch told = new CountDownLatch(1);
    ResultSink sink =
        new ResultSink() {
          @Override
          public String name() {
            return "waits";
          }

          @Override
          public void waiting(String runId, String reason) {
            if (reason.endsWith("being set up")) {
              told.countDown();
            }
          }

          @Override
          public void ended(RunReport report) {}
        };
    Run run = lead().parameter("hang", "setUp").sink(sink).start();
    told.await();

    drones.getFirst().close();
    start(drone("b"));
    stuck.release();

    assertThat(run.await().warnings()).anyMatch(text -> text.startsWith("drone a left this run"));
  }

  @Test
  void runThatIsStoppedInSetUpSaysSo() throws Exception {
    start(drone("a"));
    Run run = lead().parameter("hang", "setUp").start();
    hanging.await();

    run.close();

    assertThat(run.await().warnings().getFirst())
        .isEqualTo("setUp failed: it had not returned when the run was stopped");
  }

  @Test
  void runWhosePrepareHangsLeavesTheOtherDroneFree() throws Exception {
    start(drone("a"));
    start(drone("b"));
    try (Run first = lead().parameter("hang", "prepare").start()) {
      hanging.await();

      assertThat(lead().start().await().verdict()).isEqualTo(Verdict.PASSED);
      assertThat(stuck.getQueueLength()).isOne();
      assertThat(first.waitingReason().orElseThrow())
          .contains("still loading or preparing")
          .contains("last seen in " + Visits.class.getName() + ".hangIn");
    }
  }

  @Test
  void droneThatFailsTellsTheLeaderWhereButNotWhatItsErrorQuotes() throws Exception {
    AtomicBoolean broken = new AtomicBoolean();
    Transport failingOnce =
        new Transport() {
          @Override
          public void publish(String channel, byte[] message) throws IOException {
            if (broken.getAndSet(false)) {
              throw new IllegalStateException("password hunter2");
            }
            transport.publish(channel, message);
          }

          @Override
          public Subscription subscribe(String... channels) throws IOException {
            return transport.subscribe(channels);
          }

          @Override
          public void close() {}
        };
    Swarm ofDrone = Swarm.on(failingOnce).namespace("tests").timeScale(0.1);
    start(Orca.drone(loader, ofDrone).name("a").clock(clock));
    Run run = lead().results(_ -> folder).parameter("length", "1h").start();
    loading.await();

    CompletableFuture<Throwable> uncaught = new CompletableFuture<>();
    Thread.UncaughtExceptionHandler previous = Thread.getDefaultUncaughtExceptionHandler();
    Thread.setDefaultUncaughtExceptionHandler((_, error) -> uncaught.complete(error));
    try {
      broken.set(true);
      assertThat(uncaught.get()).hasMessage("password hunter2");
    } finally {
      Thread.setDefaultUncaughtExceptionHandler(previous);
    }

    assertThat(run.await().toString())
        .contains("drone a was lost: internal error: IllegalStateException in io.orcastrike.")
        .doesNotContain("hunter2");
    assertThat(run.await().hasAllData()).isFalse();
    assertThat(folder.resolve("private")).as("the journal has nothing to add").doesNotExist();
  }

  @Test
  void preparationWithoutLoadCountsAsARun() throws Exception {
    SwarmDrone drone = start(drone("a").maxRuns(1));
    try (Run _ = lead().parameter("hang", "politely").start()) {
      hanging.await();
    }

    drone.await();
    assertThat(drone.needsRestart()).isFalse();
  }

  @Test
  void runThatAsksForTooManyDronesHoldsNone() throws Exception {
    start(drone("a"));
    start(drone("b"));
    Waiting greedy = new Waiting();
    Run first = lead().drones(3).sink(greedy).start();
    assertThat(greedy.reasons.take()).startsWith("the swarm has only ");

    assertThat(lead().drones(2).start().await().verdict()).isEqualTo(Verdict.PASSED);

    start(drone("c"));
    assertThat(first.await().verdict()).isEqualTo(Verdict.PASSED);
  }

  @Test
  @Tag("machine") // a list waits for answers on the real clock
  void waitingLeaderAndOperatorSeeWhoHasTheDrones() throws Exception {
    start(drone("a"));
    Run first = lead().parameter("length", "4m").tag("owner", "shop").start();
    loading.await();
    Waiting waiting = new Waiting();
    Run second = lead().sink(waiting).start();

    assertThat(waiting.reasons.take())
        .isEqualTo("1 drone is busy with run %s, for about 4 more minutes", first.id());
    SwarmInfo info = Orca.drones(swarm);
    assertThat(info.drones())
        .extracting(DroneInfo::name, DroneInfo::state, DroneInfo::run)
        .containsExactly(tuple("a", State.RUNNING, Optional.of(first.id())));
    assertThat(info.runs())
        .extracting(SwarmRun::id, SwarmRun::test, SwarmRun::owner, run -> run.waited().isPresent())
        .containsExactlyInAnyOrder(
            tuple(first.id(), loader.name(), Optional.of("shop"), false),
            tuple(second.id(), loader.name(), Optional.empty(), true));

    first.abort("cancelled");
    first.await();
    assertThat(second.await().verdict()).isEqualTo(Verdict.PASSED);
  }

  @Test
  @Tag("machine") // a list waits for answers on the real clock
  void listsDronesThatTrustAKeyOnlyToWhoSignsWithIt() throws Exception {
    KeyPair keys = SigningKeys.generate();
    Swarm wary = Swarm.on(new VerifyingTransport(transport, List.of(keys.getPublic())));
    start(Orca.drone(loader, wary).name("wary"));

    assertThat(Orca.drones(Swarm.on(transport)).drones()).isEmpty();
    Swarm signing = Swarm.on(new SigningTransport(transport, keys.getPrivate()));
    assertThat(Orca.drones(signing).drones())
        .extracting(DroneInfo::name, DroneInfo::state, DroneInfo::run)
        .containsExactly(tuple("wary", State.IDLE, Optional.empty()));
  }

  @Test
  @Tag("machine") // a list waits for answers on the real clock
  void listsDroneOfAnotherProtocolAsIncompatible() throws Exception {
    Channels channels = new Channels(swarm.namespace());
    try (Transport.Subscription old = transport.subscribe(channels.announce())) {
      FutureTask<SwarmInfo> listed = new FutureTask<>(() -> Orca.drones(swarm));
      Thread.ofVirtual().start(listed);
      Header call = Codec.decode(old.next(Duration.ofMinutes(1)).orElseThrow()).header();
      Header header = new Header(call.version(), call.run(), call.leader(), "old", 1, 0);
      Message refusal =
          new Message.Refuse("old\u001b", "another version", RefusalKind.OTHER, "0.0.1");
      transport.publish(channels.leader(call.run()), Codec.encode(new Envelope(header, refusal)));

      assertThat(listed.get().drones())
          .extracting(DroneInfo::name, DroneInfo::state, DroneInfo::version, DroneInfo::refusal)
          .containsExactly(
              tuple(
                  "old?",
                  State.INCOMPATIBLE,
                  Optional.of("0.0.1"),
                  Optional.of("another version")));
    }
  }

  @Test
  void droneIsFreeAgainWhenPrepareHangsAndTheLeaderIsGone() throws Exception {
    start(drone("a"));
    FaultyTransport link = new FaultyTransport(transport, 0);
    Swarm doomed =
        Swarm.on(link).namespace("tests").timeScale(0.1).quorumWithin(Duration.ofHours(1));
    Run first = lead().on(doomed).parameter("hang", "politely").start();
    hanging.await();

    link.cutOff();

    assertThat(lead().start().await().verdict()).isEqualTo(Verdict.PASSED);
    first.abort("cancelled");
    first.await();
  }

  @Test
  void droneIsUnfitIfPrepareIgnoresInterrupts() throws Exception {
    SwarmDrone drone = start(drone("a").clock(own));
    Run run = lead().parameter("hang", "prepare").start();
    hanging.await();

    run.abort("cancelled");
    run.await();

    assertBecomesUnfit(drone);
  }

  @Test
  @Tag("machine")
  @Timeout(210) // waits for the real limit of a cleanup, which is two minutes
  void droneIsUnfitIfCleanupIgnoresInterrupts() throws Exception {
    SwarmDrone drone = start(drone("a").clock(own));

    lead().parameter("hang", "cleanup").start().await();

    assertBecomesUnfit(drone);
  }

  private void assertBecomesUnfit(SwarmDrone drone) throws Exception {
    Await.until(() -> !drone.isBusy());
    own.skipped.addAndGet(Duration.ofMinutes(2).toNanos());
    drone.await();
    assertThat(drone.needsRestart()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"false", "true"})
  void maxDurationCutsOffTheGracePeriod(String users) throws Exception {
    start(drone("a").limits(DroneLimits.NONE.maxDuration(Duration.ofSeconds(2))));
    start(drone("b"));

    RunReport report =
        lead()
            .drones(2)
            .onLoss(LossPolicy.carryOn(0.9))
            .parameter("users", users)
            .parameter("think", "1h")
            .start()
            .await();

    assertThat(report.verdict()).isEqualTo(Verdict.NOT_COMPLETED);
    assertThat(report.reasons().getFirst())
        .startsWith("drone a stopped generating load")
        .contains("--max-duration of 2 s");
    assertThat(report.losses()).isEmpty();
    assertThat(report.iterationTotals().interrupted()).isEqualTo(2);
    assertThat(report.iterationTotals().balanced()).isTrue();
  }

  @Test
  void planThatEndsAtMaxDurationPassesWhateverItsGrace() throws Exception {
    start(drone("a").limits(DroneLimits.NONE.maxDuration(Duration.ofSeconds(4))));

    RunReport report = lead().parameter("length", "4s").parameter("rate", "0.25").start().await();

    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.PASSED);
  }

  @ParameterizedTest
  @ValueSource(longs = {-200, 120})
  void droneWithWrongClockJoinsAndLogsInTheLeadersTime(long aheadSeconds) throws Exception {
    start(drone("a").clock(new OwnClock(clock, new AtomicLong(), aheadSeconds)).requestLog(folder));
    long before = clock.wallNanos() / 1_000_000;

    Run run = lead().start();

    assertThat(run.await().verdict()).isEqualTo(Verdict.PASSED);
    long after = clock.wallNanos() / 1_000_000;
    assertThat(
            Files.readAllLines(folder.resolve("requests-" + run.id() + "-1.csv")).stream().skip(1))
        .map(row -> Long.parseLong(row.substring(0, row.indexOf(','))))
        .hasSize(4)
        .allSatisfy(time -> assertThat(time).isBetween(before, after));
  }

  private DroneBuilder drone(String name) {
    return Orca.drone(loader, swarm).clock(clock).name(name);
  }

  private SwarmDrone start(DroneBuilder builder) throws Exception {
    drones.add(builder.start());
    return drones.getLast();
  }

  private Orca.Builder lead() {
    return Orca.test(loader, loader.name()).on(swarm).clock(clock).maxLag(Duration.ofHours(1));
  }

  /** A drone's clock, which can skip time and whose date can be wrong. */
  private record OwnClock(Clock right, AtomicLong skipped, long aheadSeconds) implements Clock {
    @Override
    public long nanos() {
      return right.nanos() + skipped.get();
    }

    @Override
    public long wallNanos() {
      return right.wallNanos() + skipped.get() + aheadSeconds * 1_000_000_000L;
    }

    @Override
    public void sleepUntil(long nanos) throws InterruptedException {
      right.sleepUntil(nanos - skipped.get());
    }
  }

  private static final class Waiting implements ResultSink {
    private final BlockingQueue<String> reasons = new LinkedBlockingQueue<>();

    @Override
    public String name() {
      return "waiting";
    }

    @Override
    public void waiting(String runId, String reason) {
      reasons.add(reason);
    }

    @Override
    public void ended(RunReport report) {}
  }
}
