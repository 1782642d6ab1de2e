package io.orcastrike.core.internal.loader;

import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Collections;
import java.util.ServiceLoader;

/**
 * Registers a test's JDBC drivers until it is closed. {@link DriverManager} looks for drivers only
 * once in a JVM, so it would miss those of every test but the first. It also keeps them, and with
 * them the test's classes.
 *
 * <p>Each test's class loader defines a copy of this class, because {@code DriverManager} shows a
 * driver only to callers that can load it. So it must not use other classes of Orca.
 */
final class JdbcDrivers implements AutoCloseable {
  JdbcDrivers() {
    // Each driver registers itself when its class is initialized.
    ServiceLoader.load(Driver.class, getClass().getClassLoader()).forEach(_ -> {});
  }

  @Override
  public void close() throws SQLException {
    for (Driver driver : Collections.list(DriverManager.getDrivers())) {
      if (getClass().getClassLoader().equals(driver.getClass().getClassLoader())) {
        DriverManager.deregisterDriver(driver);
      }
    }
  }
}
