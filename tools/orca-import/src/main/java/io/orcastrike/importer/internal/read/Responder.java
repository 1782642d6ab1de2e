package io.orcastrike.importer.internal.read;

import io.orcastrike.shaded.jackson.databind.JsonNode;

/** What gave a page its response. Chromium notes that in a HAR, in fields of its own. */
public enum Responder {
  NETWORK,
  /** The browser's cache. */
  CACHE,
  /** A service worker, which may have asked the server. */
  WORKER,
  /** A service worker, from a cache. */
  WORKER_CACHE;

  static Responder of(JsonNode entry) {
    JsonNode response = entry.path("response");
    if (response.path("_fetchedViaServiceWorker").asBoolean()) {
      return response.path("_serviceWorkerResponseSource").asText().contains("cache")
          ? WORKER_CACHE
          : WORKER;
    }
    return entry.path("_fromCache").asText().matches("disk|memory") ? CACHE : NETWORK;
  }

  boolean isWorker() {
    return this == WORKER || this == WORKER_CACHE;
  }
}
