package io.orcastrike.samples.orders;

import io.orcastrike.api.Parameters;
import io.orcastrike.samples.orders.OrderService.Event;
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
    int crashAfter = parameters.integer("crashAfter", 0);
    Postgres database = new Postgres();
    postgres = database;
    service =
        new OrderService(
            database.url(),
            parameters.text("synchronousCommit", "on"),
            entry -> {
              if (entry.is(Event.COMMITTED, crashAfter)) {
                database.crash();
              }
            });
    return Map.of("server", service.url(), "database", database.url());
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
