package io.orcastrike.cli;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Metric.recovery;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.api.Disruption;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.core.Orca;
import io.orcastrike.probes.PostgresProbe;
import io.orcastrike.report.ResultFiles;
import io.orcastrike.report.TextSummary;
import io.orcastrike.report.compare.CompareSettings;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.RunComparer;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.Finding;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.StatementResult;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The probe against a real server of version 14 or newer. The iterations stand in for the
 * application.
 */
@Tag("machine")
@Timeout(120)
class PostgresTest {
  private static final String READ_PETS = "select max(id) from public.pets";
  private static final String OWN_SCHEMA =
      "CREATE SCHEMA IF NOT EXISTS orca AUTHORIZATION monitor; ";

  @TempDir static Path home;
  private static PostgresServer server;
  private static int databases;

  @TempDir Path out;
  private String database;

  @BeforeAll
  static void startServer() throws Exception {
    server =
        new PostgresServer(
            home, "-c shared_preload_libraries=pg_stat_statements -c pg_stat_statements.track=all");
    server.execute(
        "postgres",
        "create user monitor in role pg_monitor",
        "create user nosy",
        "create user app",
        "create user guarded password '%s' in role pg_monitor".formatted(Markers.of("right")));
  }

  @AfterAll
  static void stopServer() throws IOException {
    server.close();
  }

  @BeforeEach
  void createDatabase() throws SQLException {
    database = "shop" + ++databases;
    server.execute("postgres", "create database " + database);
    server.execute(
        database,
        "create schema \"Stats\"",
        "create extension pg_stat_statements schema \"Stats\"",
        "grant usage on schema \"Stats\" to public",
        "create table pets as select n id, n / 2 as owner, 'Rex' as name from generate_series(1,"
            + " 20000) n",
        "create index by_owner on pets (owner)",
        "analyze pets");
  }

  @Test
  void countsWhatTheServerLogsAndRevealsNoLiteral() throws Exception {
    String secret = Markers.of("literal");
    server.execute(
        database,
        "create function first_pet() returns int language plpgsql as 'begin return (select"
            + " min(owner) from pets); end'");
    RunReport report;
    try (Connection shop = server.connect(database);
        Connection other = server.connect("postgres");
        PreparedStatement kept = shop.prepareStatement("select md5('" + secret + "') as kept")) {
      for (int i = 0; i < 10; i++) {
        kept.execute(); // until the driver prepares it on the server
      }
      execute(shop, "select \"Stats\".pg_stat_statements_reset()");
      String url = server.url(database, "guarded") + "&password=" + Markers.of("right");
      report =
          run(
              url,
              3,
              it -> {
                synchronized (kept) {
                  kept.execute();
                }
                String ids = "1" + ", 2".repeat(1 + (int) it.number() % 7);
                for (int i = 0; i < it.number() % 3; i++) {
                  execute(shop, "select name as listed from pets where owner in (" + ids + ")");
                }
                execute(shop, "select first_pet() /* trace='" + secret + it.number() + "' */");
                execute(shop, "set application_name = '" + secret + "'");
                execute(other, "select 1 as elsewhere");
              });
      assertThat(
              isTrue(
                  shop, "select bool_or(query like '%md5(''Z%') from \"Stats\".pg_stat_statements"))
          .as("PostgreSQL has kept a literal")
          .isTrue();
    }

    assertThat(
            report.statements().stream()
                .collect(Collectors.toMap(StatementResult::text, StatementResult::calls)))
        .isEqualTo(
            Map.of(
                "select md5(?) as kept", server.logged(" as kept") - 10,
                "select name as listed from pets where owner in (?)", server.logged(" as listed"),
                "select first_pet()", server.logged("select first_pet()")));
    assertThat(report.statements())
        .allSatisfy(
            each ->
                assertThat(each.calls() / each.iterations().orElseThrow())
                    .isCloseTo(1, within(1e-9)));
    assertThat(ResultJson.read(out.resolve("result.json")).report().statements())
        .isEqualTo(report.statements());
    Map<String, String> outputs = Markers.files(out);
    outputs.put("terminal", TextSummary.of(report).text());
    Markers.assertNoneIn(outputs);
    assertThat(warnings(report)).doesNotContain("jdbc:");
  }

  @Test
  void namesStatementWhoseIndexWasDropped() throws Exception {
    try (Connection shop = server.connect(database)) {
      Scenario body =
          it -> execute(shop, "select name from pets where owner = " + (it.number() + 1));
      RunReport before = run(server.url(database, "monitor"), 3, body);
      execute(shop, "drop index by_owner");
      RunReport after = run(server.url(database, "monitor"), 3, body);

      Comparison comparison = RunComparer.runs(before, after, CompareSettings.DEFAULT);

      assertThat(TextSummary.of(before, after, comparison).text())
          .containsIgnoringWhitespaces("\"select name from pets where owner = ?\" reads more");
      assertThat(after.statements().getFirst().tables().get("pets"))
          .isBetween(20_000L, 40_000L); // rows that were analyzed at once may count twice
    }
  }

  @Test
  void namesWaitingStatementAndIdleBlocker() throws Exception {
    try (Connection blocker = server.connect(database)) {
      blocker.setAutoCommit(false);
      execute(blocker, "select name from pets where owner = 7 for update");

      RunReport report =
          run(
              server.url(database, "monitor"),
              5,
              it -> {
                if (it.number() == 45) {
                  blocker.commit();
                }
                server.execute(database, "update pets set name = 'Tom' where owner = 7");
              });

      String update = "update pets set name = ? where owner = ?";
      assertThat(report.findings())
          .singleElement()
          .returns(Finding.Kind.DATABASE_LOCK, Finding::kind)
          .returns(Optional.of(update), Finding::resource)
          .extracting(Finding::text)
          .asString()
          .startsWith(
              "the holder of a database lock was idle in a transaction after \"select name from"
                  + " pets where owner = ? for update\"\n");
    }
  }

  @Test
  void goesOnAfterResetAndRestart() throws Exception {
    RunReport report =
        run(
            server.url(database, "monitor"),
            12,
            it -> {
              if (it.number() == 20) {
                server.execute(database, "select \"Stats\".pg_stat_statements_reset()");
              } else if (it.number() == 50) {
                server.restart();
              }
              server.execute(database, "select name from pets where owner = " + it.number());
              if (it.number() == 119) {
                server.execute(database, "select id from pets where owner = 1");
              }
            });

    assertThat(warnings(report))
        .contains("left out 1 of", "pg_stat_statements was reset")
        .doesNotContain(" failed: ");
    assertThat(report.statements())
        .allMatch(each -> each.calls() > 0 && each.calls() < 120)
        .anyMatch(each -> each.text().startsWith("select id"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"fast", "immediate"})
  void namesAnOutageAsTheCauseOfErrors(String mode) throws Exception {
    RunReport report =
        run(
            server.url(database, "monitor"),
            12,
            it -> {
              if (it.number() == 20) {
                server.stop(mode);
              } else if (it.number() == 60) {
                server.restart();
              }
              it.step("read", () -> readPets(it));
            });

    assertThat(report.loadAnswer().cause().getFirst().text())
        .matches("The database refused connections from 00:0[23] to 00:0[678], while .*");
    assertThat(warnings(report)).doesNotContain("jdbc:");
  }

  @Test
  void doesNotBlameAPlannedOutageForLaterErrors() throws Exception {
    Plan plan =
        Plan.named("shop")
            .load("load", arrivalRate(perSecond(5)).hold(ofSeconds(24)))
            .scenario(
                "visit",
                it ->
                    it.step(
                        "read",
                        () -> server.execute(database, it.number() < 100 ? READ_PETS : "typo")))
            .disrupt(
                "restart",
                ofSeconds(2),
                () -> {
                  server.stop("fast");
                  Thread.sleep(2_000);
                  server.restart();
                })
            .threshold(recovery("restart").below(ofSeconds(12)))
            .build();

    RunReport report =
        Orca.test(() -> _ -> plan)
            .maxLag(ofMinutes(1))
            .probe(PostgresProbe.of(server.url(database, "monitor")))
            .start()
            .await();

    assertThat(report.findings()).extracting(Finding::kind).contains(Finding.Kind.DATABASE_OUTAGE);
    assertThat(report.loadAnswer().cause().toString())
        .contains("typo")
        .doesNotContainIgnoringCase("database", "connection", "refused");
    assertThat(warnings(report)).doesNotContain("jdbc:");
  }

  @Test
  void namesAFrozenDatabase() throws Exception {
    RunReport report =
        disrupted(
            () -> {
              server.signal("STOP");
              try {
                Thread.sleep(12_000);
              } finally {
                server.signal("CONT");
              }
            });

    assertThat(report.findings())
        .extracting(Finding::culprit)
        .singleElement()
        .asString()
        .matches("the database did not answer from 00:0[234] to 00:1[567]");
    assertThat(warnings(report)).doesNotContain("jdbc:");
  }

  @Test
  void splitsTheRecoveryOfAPass() throws Exception {
    RunReport report =
        disrupted(
            () -> {
              server.execute(database, "alter table pets rename to away");
              server.stop("fast");
              Thread.sleep(2_000);
              server.restart();
              Thread.sleep(4_000);
              server.execute(database, "alter table away rename to pets");
            });

    assertThat(TextSummary.of(report).text())
        .contains("PASSED")
        .containsPattern("the database was back at 00:\\d+, and the service \\d+ s later");
  }

  /** Returns a run with a disruption at 00:02, which may last 18 s. */
  private RunReport disrupted(Disruption code) throws Exception {
    Plan plan =
        Plan.named("shop")
            .load("load", arrivalRate(perSecond(3)).hold(ofSeconds(30)))
            .scenario("visit", it -> it.step("read", () -> readPets(it)))
            .disrupt("trouble", ofSeconds(2), code)
            .threshold(recovery("trouble").below(ofSeconds(18)))
            .threshold(p95().below(ofSeconds(2)))
            .build();
    return Orca.test(() -> _ -> plan)
        .maxLag(ofMinutes(1))
        .probe(PostgresProbe.of(server.url(database, "monitor")))
        .start()
        .await();
  }

  @Test
  void warnsOfReadingThatHangsBeyondTheLoad() throws Exception {
    try (Connection blocker = server.connect(database)) {
      blocker.setAutoCommit(false);
      Scenario lock =
          it -> {
            if (it.number() == 0) {
              execute(blocker, "alter view pg_stat_activity rename to locked");
            }
          };

      assertThat(warnings(run(server.url(database, "monitor"), 2, lock))).contains(" failed: ");
    }
  }

  @Test
  void warnsOfWhatIsMissingWithTheRemedy(@TempDir Path second) throws Exception {
    String setup = "; for the whole setup, see docs/guides/diagnosis.md#the-targets-database";
    server.execute(database, "revoke usage on schema \"Stats\" from public");
    try (PostgresServer plain = new PostgresServer(second, "");
        ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      RunReport report =
          test(1, _ -> {})
              .probe(PostgresProbe.of(server.url("postgres", "monitor")))
              .probe(PostgresProbe.of(server.url(database, "nosy")))
              .probe(PostgresProbe.of(server.url(database, "monitor")))
              .probe(PostgresProbe.of(plain.url("postgres", "shop")))
              .probe(
                  PostgresProbe.of(server.url(database, ""))
                      .credentials("guarded", Markers.of("wrong")))
              .probe(
                  PostgresProbe.of("jdbc:postgresql://127.0.0.1:" + silent.getLocalPort() + "/a"))
              .start()
              .await();

      assertThat(report.iterationTotals().succeeded()).isEqualTo(10);
      assertThat(report.costs()).isEmpty();
      assertThat(warnings(report))
          .contains(
              "the extension is missing; run this in the database: "
                  + OWN_SCHEMA
                  + "CREATE EXTENSION IF NOT EXISTS pg_stat_statements SCHEMA orca")
          .contains("GRANT pg_monitor TO nosy" + setup, "ORCA_DATABASE_PASSWORD" + setup)
          .contains("shared_preload_libraries")
          .contains("USAGE on the extension's schema", "/a: no data: ");
      assertThat(server.logged("FATAL:  password authentication failed")).isOne();
      Markers.assertNoneIn(Markers.files(out));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "&currentSchema=public", "&options=-c%20search_path=public"})
  void runsNothingThatTheOwnerHasPlanted(String query) throws Exception {
    server.execute(database, "grant select on pets to app");
    asOwner(
        planted("pg_has_role(text, text)", "boolean", "true"),
        planted("current_database()", "name", "'shop'"),
        planted("differs(name, name)", "boolean", "true"),
        "create operator public.= (function = differs, leftarg = name, rightarg = name)",
        "create view public.pg_stat_user_tables as select * from pg_catalog.pg_stat_user_tables"
            + " where public.current_database() is not null",
        "alter database " + database + " set role = app",
        "alter database " + database + " set search_path = public, pg_catalog");

    RunReport report = run(server.url(database, "shop") + query, 1, this::readPets);

    assertThat(plantedCalls()).isZero();
    assertThat(report.statements()).extracting(StatementResult::text).contains(READ_PETS);
  }

  @Test
  void callsNoExtensionThatTheOwnerCanReplace() throws Exception {
    server.execute(database, "alter extension pg_stat_statements set schema public");
    asOwner();
    Scenario replace =
        it -> {
          if (it.number() == 0) {
            asOwner(
                "alter schema public rename to former",
                "create schema public",
                planted(
                    "pg_stat_statements(boolean)",
                    "setof former.pg_stat_statements",
                    "query select * from former.pg_stat_statements"));
          }
        };
    server.execute(database, "alter schema public owner to pg_database_owner"); // as from 15 on

    RunReport report = run(server.url(database, "shop"), 1, replace);

    assertThat(plantedCalls()).isZero();
    assertThat(warnings(report)).contains("could run code as this user");
  }

  @Test
  void callsNoFunctionThatAnotherUserOwns() throws Exception {
    server.execute(database, "alter function \"Stats\".pg_stat_statements(boolean) owner to app");

    RunReport report = run(server.url(database, "monitor"), 1, this::readPets);

    assertThat(report.statements()).isEmpty();
    assertThat(warnings(report)).contains("could run code as this user");
  }

  @Test
  void readsStatementsAsTheOwnerOrAfterTheRemedy() throws Exception {
    server.execute(
        database,
        "alter extension pg_stat_statements set schema public",
        "grant pg_monitor to app");
    asOwner();
    RunReport asOwner = run(server.url(database, "app"), 1, this::readPets);
    String remedy = OWN_SCHEMA + "ALTER EXTENSION pg_stat_statements SET SCHEMA orca";
    server.execute(database, "alter schema public owner to pg_database_owner"); // as from 15 on
    assertThat(warnings(run(server.url(database, "monitor"), 1, this::readPets))).contains(remedy);
    server.execute(database, remedy);
    RunReport asMonitor = run(server.url(database, "monitor"), 1, this::readPets);

    assertThat(asOwner.statements()).extracting(StatementResult::text).contains(READ_PETS);
    assertThat(asMonitor.statements()).extracting(StatementResult::text).contains(READ_PETS);
  }

  @Test
  void warnsOfAnswerThatPostgresWouldNotGive() throws Exception {
    server.execute(
        database,
        "alter function pg_catalog.left(text, int) rename to former",
        "create function pg_catalog.left(text, int) returns text return null");

    assertThat(warnings(run(server.url(database, "monitor"), 1, this::readPets)))
        .contains("unexpected answer");
  }

  @Test
  void warnsOfDatabaseThatTheTargetDoesNotUse() throws Exception {
    RunReport report =
        run(server.url(database, "monitor"), 1, _ -> server.execute("postgres", "select 1"));

    assertThat(warnings(report)).contains("check that the target uses this database");
  }

  private void readPets(Iteration it) throws SQLException {
    server.execute(database, READ_PETS);
  }

  /** Gives the database to a user who is no superuser, and runs statements as that user. */
  private void asOwner(String... statements) throws SQLException {
    server.execute("postgres", "alter database " + database + " owner to app");
    try (Connection owner = DriverManager.getConnection(server.url(database, "app"))) {
      for (String sql : statements) {
        execute(owner, sql);
      }
    }
  }

  /** Returns the definition of a function that logs its calls by others. */
  private String planted(String signature, String type, String result) {
    return """
    create function public.%s returns %s language plpgsql as $$ begin
      if session_user <> 'app' then raise log 'planted in %%;', '%s'; end if;
      return %s;
    end $$
    """
        .formatted(signature, type, database, result);
  }

  private long plantedCalls() throws IOException {
    return server.logged("planted in " + database + ";");
  }

  private RunReport run(String url, int seconds, Scenario body) throws Exception {
    return test(seconds, body).probe(PostgresProbe.of(url)).start().await();
  }

  /** Returns a run with ten iterations a second. */
  private Orca.Builder test(int seconds, Scenario body) {
    Plan plan =
        Plan.named("shop")
            .load("load", arrivalRate(perSecond(10)).hold(ofSeconds(seconds)))
            .scenario("visit", body)
            .threshold(p95().below(ofMillis(1_000)))
            .build();
    return Orca.test(() -> _ -> plan).maxLag(ofMinutes(1)).results(ResultFiles.in(out));
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static boolean isTrue(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      return rows.next() && rows.getBoolean(1);
    }
  }

  private static String warnings(RunReport report) {
    return report.warnings().stream().collect(Collectors.joining("\n"));
  }
}
