package io.orcastrike.samples.orders;

import io.orcastrike.api.Parameters;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The service and database that the load test starts if it is given none. */
final class LocalShop {
  private @Nullable Postgres postgres;
  private @Nullable OrderService service;

  /** Returns the URLs of {@code server} and {@code database}. */
  Map<String, String> start(Parameters parameters) throws IOException, SQLException {
    Postgres database = new Postgres();
    postgres = database;
    service = new OrderService(database.url(), parameters.text("synchronousCommit", "on"), _ -> {});
    return Map.of("server", service.url(), "database", database.url());
  }

  /** Kills the database, and waits until it is back. */
  void crashDatabase() throws IOException {
    if (postgres == null) {
      throw new IllegalStateException("crashAt needs the built-in service; leave out server");
    }
    postgres.crash();
  }

  /** Stops whatever has started. */
  void stop() throws IOException {
    if (service != null) {
      service.close();
    }
    if (postgres != null) {
      postgres.close();
    }
  }
}
