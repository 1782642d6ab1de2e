package io.orcastrike.probes;

import io.orcastrike.api.Cost;
import io.orcastrike.api.Experimental;
import io.orcastrike.probes.internal.postgres.DatabaseAddress;
import io.orcastrike.probes.internal.postgres.DatabasePoller;
import io.orcastrike.result.StatementResult;
import io.orcastrike.spi.Probe;
import java.util.List;
import java.util.Map;

/**
 * Watches a database of PostgreSQL 14 or newer. From {@code pg_stat_statements} it takes the
 * {@linkplain StatementResult statements} and their {@linkplain Cost costs}, and from {@code
 * pg_stat_activity} which of them are running or waiting for a lock.
 *
 * <pre>{@code
 * Orca.test(ShopTest::new).probe(PostgresProbe.of("jdbc:postgresql://db/shop?user=orca"))
 * }</pre>
 *
 * <p>It only reads, on one connection, and each of its queries may take 3 s. The user needs the
 * role {@code pg_monitor}. A missing extension or privilege causes a warning. Statements are
 * recorded without literals and comments.
 *
 * <p>Immutable.
 */
@Experimental
public final class PostgresProbe implements Probe {
  private final DatabaseAddress address;

  private PostgresProbe(DatabaseAddress address) {
    this.address = address;
  }

  /**
   * Returns a probe for a database, without connecting to it yet.
   *
   * @param jdbcUrl such as {@code jdbc:postgresql://db:5432/shop}; its query may have any of the
   *     driver's properties, of which {@code currentSchema} is ignored, and is never shown
   * @throws IllegalArgumentException if the URL has another form
   * @throws IllegalStateException if the driver, {@code org.postgresql:postgresql}, is missing
   */
  public static PostgresProbe of(String jdbcUrl) {
    DatabaseAddress address = DatabaseAddress.parse(jdbcUrl);
    try {
      Class.forName("org.postgresql.Driver");
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(
          "PostgreSQL's JDBC driver is missing; add the dependency org.postgresql:postgresql", e);
    }
    return new PostgresProbe(address);
  }

  /** Returns a copy with this login instead of any in the URL. */
  public PostgresProbe credentials(String user, String password) {
    return new PostgresProbe(address.withLogin(user, password));
  }

  /**
   * Returns a copy that logs in as the command line does, if {@code ORCA_DATABASE_USER} and {@code
   * ORCA_DATABASE_PASSWORD} are set. With {@code _FILE} appended, a variable names a file that
   * holds the value.
   *
   * @param number of this database among several, from 1; if there are variables with the number,
   *     such as {@code ORCA_DATABASE_2_USER}, only those are used
   * @throws IllegalArgumentException if only one of the two is set, or a file cannot be read
   */
  public PostgresProbe credentials(Map<String, String> environment, int number) {
    return new CredentialVariables(environment, "ORCA_DATABASE_", number)
        .login((user, password) -> credentials(user, password))
        .orElse(this);
  }

  @Override
  public String name() {
    return address.url();
  }

  @Override
  public List<String> secrets() {
    return address.secrets();
  }

  @Override
  public AutoCloseable start(Recorder recorder) throws InterruptedException {
    return DatabasePoller.start(address, recorder);
  }
}
