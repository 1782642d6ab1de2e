package io.orcastrike.core.internal.leader;

import static io.orcastrike.api.LoadProfile.users;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.core.Script;
import io.orcastrike.core.config.LossPolicy;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.internal.drone.Drone;
import io.orcastrike.core.internal.drone.DroneFixture;
import io.orcastrike.core.internal.drone.DroneSettings;
import io.orcastrike.core.internal.folder.Disk;
import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.internal.probe.RunProbes;
import io.orcastrike.core.internal.protocol.Codec;
import io.orcastrike.core.internal.protocol.CodecException;
import io.orcastrike.core.internal.protocol.IntervalReader;
import io.orcastrike.core.internal.protocol.JournalEntry;
import io.orcastrike.core.internal.protocol.JournalFile;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.protocol.ProtocolTiming;
import io.orcastrike.core.internal.protocol.RunSettings;
import io.orcastrike.core.internal.protocol.RunSettingsBuilder;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.core.internal.verdict.StopReason;
import io.orcastrike.core.loader.ClassPathLoader;
import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Launch;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The leader writes its decisions and the drones' results to the journal, and syncs it, before it
 * announces or acknowledges them. The exception is the order to stop, which it sends at once.
 */
@Timeout(60)
@Tag("slow")
class LeaderJournalTest {
  private static final String NAMESPACE = "journalled";
  private static final int DRONES = 2;

  private final Clock clock = new FreezeProofClock();
  private final InProcessTransport transport = new InProcessTransport();
  private final List<Event> events = new ArrayList<>();
  private final AtomicLong iterations = new AtomicLong();
  private LoadProfile load = users(2).hold(Duration.ofMillis(1_200));
  private JournalWriter log = new NotingLog();
  private RunSinks sinks = new RunSinks(List.of(), Optional.empty());
  @TempDir Path folder;
  private Predicate<Event> stopsAt = _ -> false;
  private Leader leader;

  private enum What {
    READ,
    WRITTEN,
    SYNCED,
    SENT
  }

  private record Event(What what, String sender, Message message) {}

  private synchronized void addEvent(Event event) {
    if (stopsAt.test(event) && events.stream().noneMatch(stopsAt)) {
      leader.end(StopReason.stopped("by hand"));
    }
    events.add(event);
  }

  private final class NotingLog extends JournalWriter {
    @Override
    void append(JournalEntry entry) {
      switch (entry) {
        case JournalEntry.RunStarted _ ->
            assertThat(events).noneMatch(it -> it.what() == What.WRITTEN);
        case JournalEntry.LoggedMessage said ->
            note(said.envelope().header().sender(), said.envelope().message());
        default -> throw new IllegalArgumentException("unexpected entry: " + entry);
      }
    }

    private void note(String sender, Message message) {
      addEvent(new Event(What.WRITTEN, sender, message));
    }

    @Override
    void sync() {
      addEvent(new Event(What.SYNCED, "", null));
    }
  }

  /** The leader's own; drones use the one below it. */
  private final class NotingTransport implements Transport {
    @Override
    public void publish(String channel, byte[] message) throws IOException {
      addEvent(new Event(What.SENT, "leader", decode(message)));
      transport.publish(channel, message);
    }

    @Override
    public Subscription subscribe(String... channels) throws IOException {
      return new NotingSubscription(transport.subscribe(channels));
    }

    @Override
    public void close() {
      transport.close();
    }
  }

  private final class NotingSubscription implements Transport.Subscription {
    private final Transport.Subscription subscription;

    NotingSubscription(Transport.Subscription subscription) {
      this.subscription = subscription;
    }

    @Override
    public Optional<byte[]> next(Duration timeout) throws InterruptedException {
      Optional<byte[]> message = subscription.next(timeout);
      message.ifPresent(bytes -> addEvent(new Event(What.READ, "", decode(bytes))));
      return message;
    }

    @Override
    public void add(String channel) throws IOException {
      subscription.add(channel);
    }

    @Override
    public void remove(String channel) {
      subscription.remove(channel);
    }

    @Override
    public void close() {
      subscription.close();
    }
  }

  private Message decode(byte[] bytes) {
    try {
      return Codec.decode(bytes).message();
    } catch (CodecException e) {
      throw new AssertionError(e);
    }
  }

  private final class Tiny implements LoadTest {
    @Override
    public Plan plan(Parameters parameters) {
      return Script.plan(
          load,
          it -> {
            iterations.incrementAndGet();
            it.pause(Duration.ofMillis(10));
          });
    }
  }

  private RunReport lead() throws Exception {
    ClassPathLoader loader = new ClassPathLoader(Tiny::new);
    RunSettings options =
        RunSettingsBuilder.builder()
            .launch(Launch.by(Launch.Tool.JUNIT))
            .test(loader.name())
            .parameters(Map.of("rate", "5"))
            .overrides(new PlanOverrides(7, 1, Optional.empty()))
            .note("")
            .traceUrl("")
            .maxLag(Duration.ofHours(1))
            .losses(LossPolicy.STOP)
            .min(DRONES)
            .max(DRONES)
            .build();
    TestLifecycle test =
        TestLifecycle.load(loader.find(loader.name()), options, _ -> Optional.empty());
    leader =
        new Leader(
            "run",
            test,
            new DroneSource(
                Swarm.on(new NotingTransport()).namespace(NAMESPACE),
                ProtocolTiming.IN_PROCESS,
                DRONES,
                false,
                Optional.empty()),
            clock,
            log,
            sinks,
            new RunProbes(List.of(), clock, Set.of(), 0, text -> text),
            _ -> {});
    List<Drone> drones = new ArrayList<>();
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < DRONES; i++) {
      Drone drone = new Drone(settings(loader, "drone-" + i), "process-" + i);
      drones.add(drone);
      threads.add(Thread.ofPlatform().start(drone));
    }
    RunReport report = leader.lead();
    drones.forEach(Drone::close);
    for (Thread thread : threads) {
      thread.join();
    }
    return report;
  }

  private DroneSettings settings(ClassPathLoader loader, String name) {
    return DroneFixture.settings(transport, NAMESPACE, loader, clock).name(name).build();
  }

  @Test
  void writesAndSyncsBeforeSending() throws Exception {
    RunReport report = lead();
    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.PASSED);
    Set<Message> written = new HashSet<>();
    Set<Message> safe = new HashSet<>();
    Map<String, Long> batches = new HashMap<>();
    Map<String, Long> safeBatches = new HashMap<>();
    Set<Class<?>> said = new HashSet<>();
    for (Event event : events) {
      switch (event.what()) {
        case READ -> {}
        case SYNCED -> {
          safe.addAll(written);
          safeBatches.putAll(batches);
        }
        case WRITTEN -> {
          if (event.message() instanceof Message.Batch batch) {
            batches.put(event.sender(), batch.number());
          }
          written.add(event.message());
        }
        case SENT -> {
          Message message = event.message();
          said.add(message.getClass());
          if (message instanceof Message.Acknowledgement answer) {
            long acknowledged = answer.nextBatch() - 1;
            assertThat(acknowledged)
                .isLessThanOrEqualTo(safeBatches.values().stream().reduce(0L, Math::max));
          } else if (message instanceof Message.Start start) {
            assertThat(safe)
                .anyMatch(it -> it instanceof Message.TeamFormed team && team.t0() == start.t0());
          } else if (!(message instanceof Message.RollCall
              || message instanceof Message.Offer
              || message instanceof Message.Invitation)) {
            assertThat(safe).contains(message);
          }
        }
      }
    }
    assertThat(said)
        .contains(
            Message.Invitation.class,
            Message.Start.class,
            Message.LeaderHeartbeat.class,
            Message.Acknowledgement.class);
    assertThat(batches).hasSize(DRONES);
    // Each batch appears in the journal once.
    List<Object> all =
        events.stream()
            .filter(event -> event.what() == What.WRITTEN)
            .filter(event -> event.message() instanceof Message.Batch)
            .map(
                event ->
                    (Object) List.of(event.sender(), ((Message.Batch) event.message()).number()))
            .toList();
    assertThat(all).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @EnumSource(names = {"READ", "WRITTEN", "SENT"})
  void sendsStopBeforeAnyOtherWork(What what) throws Exception {
    load = users(2).hold(Duration.ofHours(1));
    stopsAt = event -> event.what() == what && isBatchOrItsAcknowledgement(event.message());

    RunReport report = lead();

    List<Event> after = events.stream().dropWhile(stopsAt.negate()).skip(1).toList();
    assertThat(after.getFirst()).matches(event -> isOrder(event, What.SENT, Message.Order.STOP));
    assertThat(after).anyMatch(event -> isOrder(event, What.WRITTEN, Message.Order.STOP));
    assertThat(after.stream().takeWhile(event -> !isOrder(event, What.SENT, Message.Order.RELEASE)))
        .filteredOn(event -> event.what() == What.WRITTEN || event.what() == What.SYNCED)
        .anyMatch(event -> isOrder(event, What.WRITTEN, Message.Order.RELEASE))
        .last()
        .matches(event -> event.what() == What.SYNCED);
    assertThat(report.verdict()).isEqualTo(Verdict.INTERRUPTED);
    assertThat(report.hasAllData()).isTrue();
  }

  private static boolean isBatchOrItsAcknowledgement(Message message) {
    return message instanceof Message.Batch
        || (message instanceof Message.Acknowledgement answer && answer.nextBatch() > 1);
  }

  private static boolean isOrder(Event event, What what, Message.Order order) {
    return event.what() == what
        && event.message() instanceof Message.LeaderHeartbeat heartbeat
        && heartbeat.order() == order;
  }

  @Test
  void keepsSmallFilesOnASmallDisk() throws Exception {
    try (JournalWriter files = on(() -> 16_000_000)) {
      assertThat(passWith(files).complete()).isTrue();
      assertThat(files.warnings()).isEmpty();
      assertThat(journal()).isNotEmptyFile();
    }
  }

  @Test
  void emptiesTheJournalButKeepsItsLockAndTheIntervalsOnANearlyFullDisk() throws Exception {
    try (JournalWriter files =
        on(() -> iterations.get() > 0 && journal().toFile().length() > 0 ? 0 : 1_000_000)) {
      assertThat(passWith(files).complete()).isTrue();
      assertThat(files.warnings())
          .singleElement()
          .asString()
          .contains("can no longer be recovered after a crash", "the disk is nearly full");
      assertThat(journal()).isEmptyFile();
      assertThatThrownBy(() -> JournalFile.open(journal())).hasMessageContaining("in use");
      assertThat(RecordSinkRunTest.record(folder)).isNotEmpty();
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void goesOnAfterAFailedWrite() throws Exception {
    try (JournalWriter files =
        new JournalWriter(
            JournalFile.open(Path.of("/dev/full")), intervals(), () -> Long.MAX_VALUE)) {
      assertThat(passWith(files).complete()).isTrue();
      assertThat(files.warnings()).singleElement().asString().contains("No space left on device");
    }
  }

  @Test
  void givesUpTheIntervalsIfTheDiskStaysFull() throws Exception {
    try (JournalWriter files = on(() -> 0)) {
      Delivery delivery = passWith(files);
      assertThat(delivery.complete()).isFalse();
      assertThat(delivery.text()).contains("intervals were lost", "the disk is nearly full");
      assertThat(files.warnings()).singleElement().asString().startsWith("the journal was deleted");
    }
    // Windows may list a deleted file until it is closed.
    assertThat(IntervalReader.isIn(folder)).isFalse();
  }

  @Test
  void goesOnWithoutATemporaryFile() throws Exception {
    try (JournalWriter files = JournalWriter.temporary(folder.resolve("missing"))) {
      Delivery delivery = passWith(files);
      assertThat(delivery.complete()).isFalse();
      assertThat(delivery.text()).contains("cannot create a temporary file");
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void takesADiskWithoutASizeAsUnlimited() {
    assertThat(Disk.of(Path.of("/proc/journal")).isCrowdedBy(Long.MAX_VALUE)).isFalse();
  }

  private Path journal() {
    return folder.resolve(JournalFile.NAME);
  }

  private JournalFile intervals() throws IOException {
    return JournalFile.create(folder.resolve(IntervalReader.NAME));
  }

  private JournalWriter on(Disk disk) throws IOException {
    return new JournalWriter(JournalFile.create(journal()), intervals(), disk);
  }

  /** Leads a run that must pass with all its data, and returns the delivery to its sink. */
  private Delivery passWith(JournalWriter files) throws Exception {
    load = LoadProfile.iterations(200).users(2); // a busy machine could miss a short hold
    log = files;
    sinks = new RunSinks(List.of(new NotedRecordSink()), files.intervalFile());
    RunReport report = lead();
    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.PASSED);
    assertThat(report.hasAllData()).isTrue();
    for (String text : files.warnings()) {
      assertThat(report.faults()).contains(new Fault.Message(Fault.Topic.RUN, text));
    }
    return sinks.end(report, Optional.empty(), () -> () -> false).deliveries().sinks().getFirst();
  }
}
