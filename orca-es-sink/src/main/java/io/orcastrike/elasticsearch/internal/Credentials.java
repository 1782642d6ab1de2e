package io.orcastrike.elasticsearch.internal;

import io.orcastrike.spi.PluginSettings;

/** The credentials for Elasticsearch and Kibana. Their string forms omit secrets. */
public sealed interface Credentials {
  record ApiKey(String encoded) implements Credentials {
    @Override
    public String toString() {
      return "ApiKey[***]";
    }
  }

  record Login(String user, String password) implements Credentials {
    @Override
    public String toString() {
      return "Login[***]";
    }
  }

  record None() implements Credentials {}

  /**
   * Reads them from settings.
   *
   * @throws IllegalArgumentException if a secret is empty or cannot be read, or a user has no
   *     password
   */
  static Credentials of(PluginSettings settings) {
    // A login replaces an empty key, which is how a CI server passes a secret that it lacks.
    boolean usesLogin = settings.hasSecret("es-user") && !settings.hasSecret("es-api-key");
    String key = usesLogin ? "" : settings.secret("es-api-key").orElse("");
    if (!key.isEmpty()) {
      return new ApiKey(key);
    }
    String user = settings.secret("es-user").orElse("");
    String password = settings.secret("es-password").orElse("");
    if (user.isEmpty()) {
      return new None();
    }
    if (password.isEmpty()) {
      throw new IllegalArgumentException(
          "%s is set, but neither %s nor %s is; in a shell: read -rs ORCA_ES_PASSWORD && export ORCA_ES_PASSWORD"
              .formatted(
                  settings.origin("es-user"),
                  settings.origin("es-password"),
                  settings.origin("es-password-file")));
    }
    return new Login(user, password);
  }
}
