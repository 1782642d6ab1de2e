package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.iterations;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Feeder;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Row;
import io.orcastrike.core.internal.folder.PrivateFolder;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.core.loader.ClassPathLoader;
import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.fixtures.TestSwarm;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.Transport;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Rows that a test makes in its {@code setUp}. */
@Timeout(120)
@Tag("slow")
class SetUpRowsTest {
  private final Queue<Row> used = new ConcurrentLinkedQueue<>();
  private final Queue<Row> listed = new ConcurrentLinkedQueue<>();
  private final Queue<Map<String, String>> tornDown = new ConcurrentLinkedQueue<>();
  private volatile List<Row> made = rows("first", 30);
  private volatile UnaryOperator<Feeder<Row>> mode = Feeder::once;
  private volatile UnaryOperator<Plan.Builder> more = plan -> plan;

  private final class Accounts implements LoadTest {
    private final List<Row> created = new ArrayList<>();
    private final Feeder<Row> accounts = mode.apply(Feeder.fromSetUp("accounts", () -> created));
    private final Feeder<Row> shops = Feeder.fromSetUp("shops", () -> rows("shop", 1));

    @Override
    public Plan plan(Parameters parameters) {
      return more.apply(
              Plan.named("fresh")
                  .load("load", iterations(30).users(3))
                  .scenario("use", this::use)
                  .feed(shops)
                  .feed(accounts))
          .build();
    }

    @Override
    public Map<String, String> setUp(Parameters parameters) {
      parameters.secret("password");
      created.addAll(made);
      return Map.of("batch", "7");
    }

    @Override
    public void prepare(DroneContext drone) {
      listed.addAll(drone.rows(shops));
    }

    void use(Iteration it) {
      used.add(it.row(accounts));
      Script.step(it);
    }

    @Override
    public void tearDown(Parameters parameters, Map<String, String> values) {
      tornDown.add(values);
    }
  }

  private static List<Row> rows(String prefix, int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> new Row(Map.of("name", prefix + i, "note", "\"Köln\",\n\\ 🐋")))
        .toList();
  }

  private static Optional<String> secret(String name) {
    return Optional.of("hunter2");
  }

  private Orca.Builder local() {
    return Orca.test(Accounts::new)
        .secrets(SetUpRowsTest::secret)
        .maxLag(Duration.ofHours(1))
        .clock(new FreezeProofClock());
  }

  @Test
  void usesEachRowOnceOnThreeLocalDrones() throws Exception {
    assertUsedOnce(local().drones(3).start().await());
  }

  @Test
  void replacesADroneThatGotOtherRows() throws Exception {
    ClassPathLoader loader = new ClassPathLoader(Accounts::new);
    Forging forging = new Forging(new InProcessTransport(), new AtomicInteger());
    try (TestSwarm swarm = TestSwarm.of(4, loader, loader.name(), () -> forging)) {
      RunReport report = swarm.test().drones(3).secrets(SetUpRowsTest::secret).start().await();

      assertUsedOnce(report);
      assertThat(forging.sent()).hasPositiveValue();
    }
  }

  private void assertUsedOnce(RunReport report) {
    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.PASSED);
    assertThat(used).containsExactlyInAnyOrderElementsOf(made);
    assertThat(listed).hasSize(3).containsOnly(rows("shop", 1).getFirst());
  }

  /** Alters the rows the first time that they are sent. */
  private record Forging(Transport real, AtomicInteger sent) implements Transport {
    @Override
    public void publish(String channel, byte[] message) throws IOException {
      String text = new String(message, StandardCharsets.ISO_8859_1);
      String altered = text.replace("Zmlyc3", "d3Jvbm"); // "firs" and "wron" in base64
      if (!altered.equals(text) && sent.incrementAndGet() == 1) {
        text = altered;
      }
      real.publish(channel, text.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Override
    public Subscription subscribe(String... channels) throws IOException {
      return real.subscribe(channels);
    }

    @Override
    public void close() {
      real.close();
    }
  }

  @Test
  void recoversTheScheduleFromAJournalWithoutRows(@TempDir Path folder, @TempDir Path copy)
      throws Exception {
    Path journal = PrivateFolder.makeIn(copy).resolve("journal");
    made = rows("private", 12);
    mode = Feeder::untilUsedUp;
    more =
        plan ->
            plan.finalCheck(
                "copies the journal",
                _ -> Files.copy(PrivateFolder.in(folder).resolve("journal"), journal));

    RunReport live = local().results(_ -> folder).start().await();

    assertThat(live.verdict()).as("%s", live.reasons()).isEqualTo(Verdict.PASSED);
    assertThat(live.iterationTotals().planned()).isEqualTo(12);
    assertThat(Files.readString(journal, StandardCharsets.ISO_8859_1))
        .contains("accounts")
        .doesNotContain("private1");
    assertThat(Orca.recover(copy).report().iterationTotals()).isEqualTo(live.iterationTotals());
  }

  @Test
  void repeatsAnIterationWithTheSameRowNumber() throws Exception {
    RunReport report = local().start().await();
    used.clear();
    made = rows("second", 30);

    assertThat(DebugRun.repeat(local(), report, "load:17").warnings())
        .noneMatch(text -> text.contains("too few rows"));
    assertThat(used).containsExactly(made.get(17));

    made = rows("third", 17);
    assertThat(DebugRun.repeat(local(), report, "load:17").warnings())
        .anyMatch(text -> text.contains("too few rows"));
  }

  @Test
  void doesNotPassWithTooFewRows() throws Exception {
    made = rows("few", 29);

    assertThat(DebugRun.of(local()).warnings())
        .singleElement()
        .asString()
        .contains("needs 30 rows of feeder \"accounts\", which has 29");
    assertThat(local().start().await().verdict()).isEqualTo(Verdict.NOT_COMPLETED);
  }

  @Test
  void rejectsAFeederThatWasNotFilled() throws Exception {
    assertRejected(List.of(), "feeder \"accounts\" has no rows");
  }

  @Test
  void needsNoRowsForAScenarioThatDoesNotRun() throws Exception {
    made = List.of();
    more = plan -> plan.scenario("other", Script::step);

    assertThat(local().only("other").start().await().verdict()).isEqualTo(Verdict.PASSED);
  }

  @Test
  void rejectsASecretInARow() throws Exception {
    assertRejected(
        List.of(new Row(Map.of("pw", "hunter2-ann"))), "row 1: field \"pw\" contains a secret");
  }

  @Test
  void rejectsANullField() throws Exception {
    assertRejected(
        List.of(new Row(Collections.singletonMap("mail", null))), "row 1: field \"mail\" is null");
  }

  @Test
  void rejectsRowsThatDoNotFitInAMessage() throws Exception {
    assertRejected(
        Collections.nCopies(17, new Row(Map.of("a", "x".repeat(1_000_000)))),
        "row 17: the rows from setUp exceed 16 MiB");
  }

  @Test
  void rejectsFewerRowsThanUsersWhoNeedTheirOwn() throws Exception {
    mode = feeder -> feeder.perUser().once();
    assertRejected(rows("few", 2), "needs 3 rows");
  }

  private void assertRejected(List<Row> rows, String reason) throws Exception {
    made = rows;
    RunReport report = local().start().await();

    assertThat(report.verdict()).isEqualTo(Verdict.NOT_PREPARED);
    assertThat(report.reasons().toString()).contains(reason).doesNotContain("hunter2");
    assertThat(tornDown).containsExactly(Map.of("batch", "7"));
    assertThat(used).isEmpty();
  }

  @Test
  void givesAFakeIterationTheRowsAfterSetUp() {
    Accounts test = new Accounts();
    try (FakeIteration it = new FakeIteration(4)) {
      assertThatIllegalArgumentException().isThrownBy(() -> test.use(it));
      test.setUp(Parameters.of(Map.of(), SetUpRowsTest::secret));
      test.use(it);
    }
    assertThat(used).containsExactly(made.get(4));
  }
}
