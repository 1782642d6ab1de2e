/** The API for writing load tests. */
module io.orcastrike.api {
  requires static org.jspecify;

  exports io.orcastrike.api;
  exports io.orcastrike.api.client;
}
