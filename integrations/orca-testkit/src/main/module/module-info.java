/** Contracts for transports, sinks and loaders, fakes, and sample reports. */
module io.orcastrike.testkit {
  requires transitive io.orcastrike.core;
  requires transitive org.assertj.core;
  requires transitive org.junit.jupiter.api;
  requires java.compiler;
  requires static org.jspecify;

  exports io.orcastrike.testkit;

  // Contracts are test classes, whose methods JUnit calls.
  opens io.orcastrike.testkit to
      org.junit.platform.commons;
}
