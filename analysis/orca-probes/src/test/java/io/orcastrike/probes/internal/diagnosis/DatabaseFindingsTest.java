package io.orcastrike.probes.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orcastrike.core.internal.probe.LoadSlotDataBuilder;
import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.DatabaseRecorder.Session;
import io.orcastrike.probes.internal.profile.DatabaseRecorder.State;
import io.orcastrike.probes.internal.profile.DatabaseRecorder.Usage;
import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Finding.Kind;
import io.orcastrike.result.StatementResult;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.spi.LoadSlot;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseFindingsTest {
  private static final Session IDLE = new Session(State.IDLE, "", null);
  private static final Session SCAN = new Session(State.RUNNING, "select a from t", null);
  private static final Session HOLDER = new Session(State.IDLE_IN_TRANSACTION, "LOCK …", null);
  private static final Session WAITER = new Session(State.BLOCKED, "delete from t", HOLDER);

  @Test
  void namesStatementThatOccupiesSmallPool() {
    assertThat(slowWhile(Map.of(SCAN, 3)))
        .singleElement()
        .returns(Kind.STATEMENT, Finding::kind)
        .returns(Optional.of("select a from t"), Finding::resource)
        .extracting(Finding::text)
        .asString()
        .startsWith("in the database, 3 sessions were running \"select a from t\"");
  }

  @Test
  void doesNotNameTheUnlistedStatementsAsOne() {
    assertThat(slowWhile(Map.of(new Session(State.RUNNING, StatementResult.OTHER, null), 3)))
        .singleElement()
        .returns(Optional.empty(), Finding::resource)
        .extracting(Finding::text)
        .asString()
        .contains("running a statement whose text is unknown");
  }

  @Test
  void saysWhatTheBlockerWasDoing() {
    assertThat(slowWhile(Map.of(WAITER, 9, HOLDER, 1)))
        .singleElement()
        .returns(Kind.DATABASE_LOCK, Finding::kind)
        .extracting(Finding::text)
        .asString()
        .startsWith(
            """
            the holder of a database lock was idle in a transaction after "LOCK …"
            in the database, 9 sessions were waiting for a lock in "delete from t"
            """);
  }

  @Test
  void ignoresBackgroundJobAndIdleTransactions() {
    assertThat(slowWhile(Map.of(SCAN, 1, IDLE, 10))).isEmpty();
    assertThat(slowWhile(Map.of(HOLDER, 10))).isEmpty();
  }

  @Test
  void ignoresStatementThatRunsAsMuchInFastSeconds() {
    assertThat(spike().sessions(_ -> Map.of(SCAN, 8)).findings(true)).isEmpty();
  }

  @Test
  void continuesFindingThatEndsAtTheDatabase() {
    List<Finding> findings = join(Map.of(SCAN, 8), candidate(Kind.NETWORK_IO, "PostgreSQL"));

    assertThat(findings).extracting(Finding::kind).containsExactly(Kind.STATEMENT);
    assertThat(findings.getFirst().method()).contains("Pets.find");
    assertThat(findings.getFirst().text())
        .startsWith("in the database, 8 sessions")
        .endsWith("\n10 threads were waiting for PostgreSQL in Pets.find");
  }

  @Test
  void explainsPoolOnlyIfItsConnectionsWereBusy() {
    CandidateFinding pool = candidate(Kind.CONNECTION_POOL, "main");

    assertThat(join(Map.of(SCAN, 1, HOLDER, 9), pool)).containsExactly(Diagnosis.finding(pool));
    assertThat(join(Map.of(WAITER, 9, HOLDER, 1), pool))
        .extracting(Finding::kind)
        .containsExactly(Kind.DATABASE_LOCK);
    assertThat(join(Map.of(SCAN, 10), candidate(Kind.CONNECTION_LEAK, "main")))
        .extracting(Finding::kind)
        .containsExactly(Kind.STATEMENT);
  }

  @Test
  void keepsBlameOnPoolWhoseConnectionsRunStatement() {
    assertThat(join(Map.of(SCAN, 10), candidate(Kind.CONNECTION_POOL, "main")))
        .singleElement()
        .returns(Kind.CONNECTION_POOL, Finding::kind)
        .returns(Optional.of("main"), Finding::resource)
        .extracting(Finding::text)
        .asString()
        .endsWith("10 sessions were running \"select a from t\"");
  }

  @Test
  void namesStatementThatTakesMostOfTheDatabasesTimeOnFewConnections() {
    Map<Session, Integer> sessions = Map.of(SCAN, 2, HOLDER, 8);
    CandidateFinding heldElsewhere = candidate(Kind.CONNECTION_POOL, "main");

    assertThat(join(sessions, barePool()))
        .singleElement()
        .extracting(Finding::text)
        .asString()
        .contains("\nin the database, 2 sessions were running \"select a from t\"\n");
    assertThat(join(sessions, heldElsewhere)).containsExactly(Diagnosis.finding(heldElsewhere));
  }

  @Test
  void putsLockBeforeThePoolThatItEmptied() {
    Map<Session, Integer> sessions = Map.of(WAITER, 4, HOLDER, 1, IDLE, 5);

    assertThat(join(sessions, barePool(), candidate(Kind.NETWORK_IO, "PostgreSQL")))
        .extracting(Finding::kind, Finding::method)
        .containsExactly(
            tuple(Kind.DATABASE_LOCK, Optional.of("Pets.find")),
            tuple(Kind.CONNECTION_POOL, Optional.empty()));
    assertThat(join(sessions, candidate(Kind.CONNECTION_POOL, "main")))
        .extracting(Finding::kind)
        .containsExactly(Kind.DATABASE_LOCK);
  }

  @Test
  void trustsTimeOfShortStatementsThatSamplesMissed() {
    Map<Session, Integer> sessions = Map.of(IDLE, 10);

    assertThat(join(sessions, new Usage(400, 0, 0, 60_000)))
        .singleElement()
        .extracting(Finding::text)
        .asString()
        .endsWith("from t\" took 150 ms for each call in the slow seconds");
    assertThat(join(sessions, new Usage(20, 0, 0, 60_000))).isEmpty();
  }

  @Test
  void doesNotCompareWithSecondsInWhichTheLockHadJustBegun() {
    var periodic =
        new TargetModel(time -> time < 9 ? 0.1 : time % 3 < 1.4 ? 0.02 : 2.99 - time % 3)
            .sessions(s -> s < 9 ? Map.of(IDLE, 3) : Map.of(WAITER, 5, HOLDER, 1));

    assertThat(periodic.findings(true)).extracting(Finding::kind).contains(Kind.DATABASE_LOCK);
  }

  @Test
  void saysThatThePoolsConnectionsWereIdleInTransactions() {
    assertThat(join(Map.of(HOLDER, 9, IDLE, 1), barePool()))
        .singleElement()
        .extracting(Finding::text)
        .asString()
        .endsWith("9 sessions were idle in a transaction after \"LOCK …\"");
  }

  @Test
  void saysHowOftenAStatementInALoopRan() {
    CandidateFinding waiting = candidate(Kind.NETWORK_IO, "PostgreSQL");

    assertThat(join(Map.of(IDLE, 1), new Usage(30_000, 0, 0, 100), waiting).getFirst().text())
        .startsWith(
            "the statement \"select a from t\" ran an average of 300 times for each iteration");
    assertThat(join(Map.of(IDLE, 1), new Usage(300, 0, 0, 100), waiting))
        .singleElement()
        .returns(Kind.NETWORK_IO, Finding::kind);
  }

  @ParameterizedTest
  @CsvSource({
    "100, 100, 400000, STATEMENT, 'read 4,000 blocks for 1 row'",
    "100, 5000000, 40000, STATEMENT, 'returned 50,000 rows'",
    "2500, 2500, 7500, STATEMENT, 25 times for each iteration",
    "300, 300, 900, CONNECTION_POOL, took 30 ms",
    "100, 10000, 40000, CONNECTION_POOL, took 90 ms"
  })
  void blamesStatementBehindPoolOnlyForAFlaw(
      long calls, long rows, long blocks, Kind kind, String text) {
    Usage usage = new Usage(calls, rows, blocks, 9_000);

    assertThat(join(Map.of(SCAN, 9), usage, candidate(Kind.CONNECTION_POOL, "main")))
        .singleElement()
        .returns(kind, Finding::kind)
        .extracting(Finding::text)
        .asString()
        .contains(text);
  }

  @Test
  void doesNotBlameLoopWhileOtherStatementsTakeTheTime() {
    Map<Session, Integer> sessions =
        Map.of(
            new Session(State.RUNNING, "select b", null),
            3,
            new Session(State.RUNNING, "select c", null),
            3,
            new Session(State.RUNNING, "select d", null),
            3);
    CandidateFinding pool = candidate(Kind.CONNECTION_POOL, "main");
    Usage loop = new Usage(2_500, 2_500, 0, 10);

    assertThat(join(sessions, loop, pool))
        .extracting(Finding::kind, Finding::culprit, Finding::remedy)
        .containsExactly(
            tuple(Kind.CONNECTION_POOL, Diagnosis.finding(pool).culprit(), Optional.empty()));
    assertThat(join(Map.of(WAITER, 9), loop, pool).getFirst().kind()).isEqualTo(Kind.DATABASE_LOCK);
  }

  @Test
  void blamesLoopRatherThanItsCommits() {
    Map<Session, Integer> sessions = Map.of(new Session(State.RUNNING, "COMMIT …", null), 9);
    CandidateFinding pool = candidate(Kind.CONNECTION_POOL, "main");

    assertThat(join(sessions, new Usage(2_500, 2_500, 0, 10), pool).getFirst().resource())
        .contains(SCAN.statement());
  }

  @Test
  void keepsBlameOnPoolIfStatementThatReadsMuchTakesLittleOfItsTime() {
    Usage usage = new Usage(100, 100, 400_000, 3_000);

    assertThat(join(Map.of(SCAN, 3, IDLE, 7), usage, candidate(Kind.CONNECTION_POOL, "main")))
        .singleElement()
        .returns(Kind.CONNECTION_POOL, Finding::kind);
  }

  @Test
  void givesShareOfTheDatabaseAndManyCallsOfAStatementBehindAFullPool() {
    TargetMetric queue =
        new TargetMetric("metrics", "", TargetMetric.Kind.PENDING, "")
            .withCause(Kind.CONNECTION_POOL)
            .withResource("main");
    TargetModel target =
        new TargetModel(_ -> 3)
            .series(queue, "waiting for a connection", _ -> 290)
            .sessions(_ -> Map.of(IDLE, 10))
            .statements(
                Map.of(
                    "select a", new Usage(1_200, 1_200, 600_000, 800),
                    "select b", new Usage(100, 100, 400, 700),
                    "select c", new Usage(100, 100, 400, 500)));

    assertThat(target.findings(true).getFirst().culprit())
        .isEqualTo(
            "the statement \"select a\" read 500 blocks for 1 row, and ran an average of 12 times"
                + " for each iteration (40% of the database's time)");
  }

  @Test
  void doesNotAssumeThatAnAggregateLacksAnIndex() {
    Link sum =
        new Link.Statement("select sum(a) from t", Link.Flaw.READS_TOO_MUCH, 1, 90, 1, 4_000, 1);
    CandidateFinding candidate =
        barePool().leadingTo(sum, new CandidateFinding.Blame(Kind.STATEMENT, ""));

    assertThat(Diagnosis.finding(candidate).remedy().orElseThrow()).contains("cache the result");
  }

  @Test
  void seesNoLoopInStatementThatEachRequestOfALongIterationRunsOnce() {
    DatabaseHistory database = new DatabaseHistory("db", text -> text);
    database.add(0, 10, Map.of(SCAN.statement(), new Usage(3_000, 3_000, 9_000, 100)));
    LoadSlot slot = LoadSlotDataBuilder.builder().toSecond(10).started(100).requests(3_000).build();

    assertThat(new StatementFlaws(database, slow(slot)).of(SCAN.statement()).orElseThrow())
        .returns(30.0, Link.Statement::perIteration)
        .returns(Link.Flaw.NONE, Link.Statement::flaw);
  }

  @Test
  void blamesNoStatementWithoutAFlaw() {
    assertThat(occupiedBy(40, 35, 25).findings(true)).isEmpty();
  }

  @Test
  void beginsWithAScanHoweverSmallItsShareOfTheDelay() {
    assertThat(scanning().findings(true))
        .singleElement()
        .returns(Optional.of("\"select scan\""), Finding::label)
        .matches(it -> it.share() < 0.05);
    assertThat(scanning().findings(false)).isEmpty();
  }

  @Test
  void putsAScanBeforeSmallPlaces() {
    TargetModel target =
        scanning()
            .threads(
                s ->
                    Map.of(
                        DumpExamples.JOB,
                        8 + s % 5,
                        DumpExamples.HASH,
                        8 + s % 7,
                        DumpExamples.LIST,
                        8 + s % 3));

    assertThat(target.findings(true))
        .extracting(Finding::kind)
        .hasSize(3)
        .startsWith(Kind.STATEMENT);
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 90})
  void blamesNoScanIfAnotherPlaceHasMostOfTheSightings(int threads) {
    TargetModel target = scanning().threads(s -> Map.of(DumpExamples.JOB, threads + 3 * (s % 5)));

    assertThat(target.findings(true)).extracting(Finding::kind).containsExactly(Kind.SLEEP);
  }

  @Test
  void putsAScanBeforeTheQueueOfAReactivePool() {
    TargetMetric queue =
        new TargetMetric("a", "", TargetMetric.Kind.PENDING, "").withCause(Kind.CONNECTION_POOL);

    assertThat(scanning().series(queue, "waiting for r2dbc", s -> 85 + s % 9).findings(true))
        .extracting(Finding::kind)
        .containsExactly(Kind.STATEMENT, Kind.CONNECTION_POOL);
  }

  /** Returns a target with 100 requests in flight, whose second heaviest statement is a scan. */
  private static TargetModel scanning() {
    return new TargetModel(_ -> 1)
        .sessions(_ -> Map.of(IDLE, 10))
        .statements(
            Map.of(
                "select sound",
                new Usage(100, 100, 400, 2_000),
                "select scan",
                new Usage(100, 100, 90_000, 1_500)));
  }

  @Test
  void tiesNoStatementToALineIfOtherLinesCouldHaveSentIt() {
    TargetModel target =
        occupiedBy(45, 20, 15)
            .threads(_ -> Map.of(querying("Pets.find"), 55, querying("Vets.list"), 45));

    assertThat(target.findings(true)).extracting(Finding::kind).containsOnly(Kind.NETWORK_IO);
  }

  @Test
  void putsALockBeforeSmallPlacesThatDoNotUseTheDatabase() {
    TargetModel target =
        spike()
            .sessions(s -> s >= 15 && s < 26 ? Map.of(WAITER, 80) : Map.of(IDLE, 3))
            .threads(
                s ->
                    s >= 15 && s < 26
                        ? Map.of(DumpExamples.JOB, 35, DumpExamples.HASH, 30, DumpExamples.LIST, 25)
                        : Map.of());

    assertThat(target.findings(true))
        .extracting(Finding::kind)
        .containsExactly(Kind.DATABASE_LOCK, Kind.SLEEP, Kind.CPU);
  }

  private static SampledThread querying(String method) {
    return new SampledThread(
        List.of(),
        DumpExamples.site(method),
        List.of(),
        Activity.SOCKET,
        "waiting",
        "PostgreSQL",
        Optional.empty(),
        null);
  }

  /**
   * Returns a target with 100 requests in flight, and so many sessions in each of three statements.
   */
  private static TargetModel occupiedBy(int a, int b, int c) {
    return new TargetModel(_ -> 1)
        .sessions(_ -> Map.of(IDLE, 100))
        .statements(
            Map.of(
                "select a",
                new Usage(100, 0, 0, a * 1e3),
                "select b",
                new Usage(100, 0, 0, b * 1e3),
                "select c",
                new Usage(100, 0, 0, c * 1e3)));
  }

  private static SlowSeconds slow(LoadSlot slot) {
    return new SlowSeconds(
        List.of(slot), List.of(new SlowSeconds.Second(slot, 1, 0, 100, 1)), List.of(), Map.of());
  }

  private static CandidateFinding barePool() {
    return candidate(new CandidateFinding.Blame(Kind.CONNECTION_POOL, "main"));
  }

  private static TargetModel spike() {
    return new TargetModel(time -> time >= 15 && time < 25 ? 1 : 0.005);
  }

  private static List<Finding> slowWhile(Map<Session, Integer> sessions) {
    return spike().sessions(s -> s >= 15 && s < 26 ? sessions : Map.of(IDLE, 3)).findings(true);
  }

  /** Adds the sessions to other findings, for a run in which 100 requests always waited. */
  private static List<Finding> join(Map<Session, Integer> sessions, CandidateFinding... others) {
    return join(sessions, Usage.NONE, others);
  }

  /** The same, with what the scan used in each second. */
  private static List<Finding> join(
      Map<Session, Integer> sessions, Usage scan, CandidateFinding... others) {
    DatabaseHistory database = new DatabaseHistory("db", text -> text);
    IntStream.range(0, 10).forEach(second -> database.add(second, sessions));
    IntStream.range(0, 10).forEach(s -> database.add(s, s + 1, Map.of(SCAN.statement(), scan)));
    LoadSlot slot =
        LoadSlotDataBuilder.builder()
            .toSecond(10)
            .started(1_000)
            .requests(1_000)
            .waited(1_000)
            .build();
    return new DatabaseFindings(new Threads(), slow(slot), List.of(database))
        .addTo(List.of(others)).stream().map(Diagnosis::finding).toList();
  }

  private static CandidateFinding candidate(Kind kind, String resource) {
    return candidate(
        new CandidateFinding.Blame(
            kind, resource, Optional.of(new Site("Pets.find", "Pets.find")), ""));
  }

  private static CandidateFinding candidate(CandidateFinding.Blame blame) {
    TargetMetric metric = new TargetMetric("jvm", "waits", TargetMetric.Kind.WAITING, "waiting");
    Threads threads = new Threads();
    blame
        .site()
        .ifPresent(
            site ->
                threads.add(
                    new SampledThread(
                        List.of(),
                        site,
                        List.of(),
                        Activity.SOCKET,
                        "waiting for PostgreSQL",
                        "PostgreSQL",
                        Optional.empty(),
                        null),
                    10));
    Link link =
        blame
            .site()
            .<Link>map(site -> new Link.AtLine(threads, site, Optional.empty()))
            .orElse(new Link.Measured(metric, 90));
    return new CandidateFinding(metric, List.of(link), 0.9, blame);
  }
}
