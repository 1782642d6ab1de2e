/** Runs load tests as JUnit tests. */
module io.orcastrike.junit {
  requires transitive io.orcastrike.core;
  requires transitive io.orcastrike.probes;
  requires transitive org.junit.jupiter.api;
  requires io.orcastrike.report;
  requires io.orcastrike.testkit;
  requires static org.jspecify;

  exports io.orcastrike.junit;

  opens io.orcastrike.junit to
      org.junit.platform.commons;
}
