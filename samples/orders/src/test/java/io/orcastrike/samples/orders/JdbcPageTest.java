package io.orcastrike.samples.orders;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.LoadTest;
import io.orcastrike.core.Orca;
import io.orcastrike.fixtures.DocPage;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.RunReport;
import java.net.URI;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.ReflectionSupport;

/** Runs the example of docs/guides/add-a-protocol.md against a real PostgreSQL. */
@Tag("machine")
@Timeout(180)
class JdbcPageTest {
  /** Each query takes at least 30 ms, and the server counts it. */
  private static final String SCHEMA =
      """
      create sequence queries;
      create view items as
        select id, 'item' as name
        from generate_series(1, 1000) id, (select pg_sleep(0.03), nextval('queries')) once
      """;

  @TempDir Path folder;

  @Test
  void countsEveryQueryOnceAndShowsSmallPoolAsPhase() throws Exception {
    try (Postgres postgres = new Postgres();
        URLClassLoader loader =
            DocPage.read("docs/guides/add-a-protocol.md").compileClass("DatabaseTest", folder)) {
      String server = createShop(postgres);
      Class<? extends LoadTest> test = loader.loadClass("DatabaseTest").asSubclass(LoadTest.class);
      try (Connection shop =
              DriverManager.getConnection("jdbc:postgresql://" + server + "/shop?user=shop");
          Statement sql = shop.createStatement()) {
        sql.execute(SCHEMA);

        RunReport report =
            Orca.test(() -> ReflectionSupport.newInstance(test))
                .parameter("server", server)
                .parameter("connections", 1)
                .secrets(_ -> Optional.of("not checked"))
                .maxDuration(Duration.ofSeconds(1))
                .maxLag(Duration.ofMinutes(1))
                .start()
                .await();

        ResultSet counted = sql.executeQuery("select last_value from queries");
        assertThat(counted.next()).isTrue();
        Distribution pool = times(report, "query > pool");
        Distribution query = times(report, "query");
        assertThat(counted.getLong(1))
            .isEqualTo(report.iterationTotals().succeeded())
            .isEqualTo(report.measured().count() + report.warmUp().count())
            .isEqualTo(pool.count())
            .isEqualTo(query.count());
        assertThat(query.percentile(50).orElseThrow()).isGreaterThanOrEqualTo(30_000);
        assertThat(pool.percentile(50).orElseThrow())
            .isGreaterThan(query.percentile(50).orElseThrow() / 2);
      }
    }
  }

  /** Creates the example's user and database, and returns the server's host and port. */
  static String createShop(Postgres postgres) throws SQLException {
    try (Connection admin = DriverManager.getConnection(postgres.url());
        Statement sql = admin.createStatement()) {
      sql.execute("create user shop");
      sql.execute("create database shop owner shop");
    }
    return URI.create(postgres.url().substring("jdbc:".length())).getAuthority();
  }

  private static Distribution times(RunReport report, String step) {
    return report
        .measured()
        .step(step)
        .timesMicros()
        .plus(report.warmUp().step(step).timesMicros());
  }
}
