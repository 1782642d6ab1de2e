/** Probes that watch the system under test. */
module io.orcastrike.probes {
  requires transitive io.orcastrike.core;
  requires java.net.http;
  requires java.management.rmi;
  requires java.sql;
  requires jdk.attach;
  requires jdk.management;
  requires jdk.management.jfr;
  requires static org.jspecify;

  exports io.orcastrike.probes;

  provides io.orcastrike.spi.Analysis with
      io.orcastrike.probes.internal.diagnosis.Observations;
}
