/** Publishes a run's metrics to an application's Micrometer registry. */
@SuppressWarnings({
  "requires-automatic",
  "requires-transitive-automatic"
}) // Micrometer has a name and no descriptor
module io.orcastrike.micrometer {
  requires transitive io.orcastrike.core;
  requires transitive micrometer.core;
  requires static org.jspecify;

  exports io.orcastrike.micrometer;
}
