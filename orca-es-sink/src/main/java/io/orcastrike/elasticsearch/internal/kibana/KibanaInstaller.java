package io.orcastrike.elasticsearch.internal.kibana;

import io.orcastrike.api.internal.BasicAuth;
import io.orcastrike.core.internal.secret.SecretMask;
import io.orcastrike.elasticsearch.internal.Credentials;
import io.orcastrike.elasticsearch.internal.TrustedCertificates;
import io.orcastrike.spi.PluginSettings;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * Installs or updates the dashboards in Kibana. It replaces earlier imports and touches nothing
 * else.
 *
 * <p>Immutable; safe for use by many threads.
 */
public final class KibanaInstaller {
  private static final String BOUNDARY = "orca-dashboards-5c1f0a";
  private static final Duration CONNECT = Duration.ofSeconds(10);
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final KibanaAddress address;
  private final Optional<String> authorization;
  private final Optional<SSLContext> trust;
  private final Duration timeout;

  /**
   * The result of an import.
   *
   * @param objects how many data views, searches and dashboards there are now
   * @param overview the URL of the overview dashboard
   */
  public record Installed(int objects, URI overview) {}

  private KibanaInstaller(
      KibanaAddress address,
      Optional<String> authorization,
      Optional<SSLContext> trust,
      Duration timeout) {
    this.address = address;
    this.authorization = authorization;
    this.trust = trust;
    this.timeout = timeout;
  }

  /**
   * Returns an installer without credentials.
   *
   * @param kibana its address as in a browser, with the base path and the space if it has them
   * @throws IllegalArgumentException if the address is invalid or contains a password
   */
  public static KibanaInstaller at(URI kibana) {
    return new KibanaInstaller(
        new KibanaAddress(kibana), Optional.empty(), Optional.empty(), TIMEOUT);
  }

  /**
   * Returns a copy that authenticates with an API key.
   *
   * @param encoded the key as Kibana shows it, in base64
   */
  public KibanaInstaller withApiKey(String encoded) {
    return authorized("ApiKey " + encoded.strip());
  }

  /** Returns a copy that authenticates with user and password. */
  public KibanaInstaller as(String user, String password) {
    return authorized(BasicAuth.header(user, password));
  }

  /**
   * Returns a copy with the credentials and certificates that {@link
   * io.orcastrike.elasticsearch.ElasticsearchAddress#with} reads.
   *
   * @throws IllegalArgumentException if a file cannot be read, or a user has no password
   * @throws IOException if the certificates are invalid
   */
  public KibanaInstaller with(PluginSettings settings) throws IOException {
    KibanaInstaller installer =
        switch (Credentials.of(settings)) {
          case Credentials.ApiKey(String key) -> withApiKey(key);
          case Credentials.Login(String user, String password) -> as(user, password);
          case Credentials.None() -> this;
        };
    Optional<Path> certificates = settings.file("es-certificates");
    return certificates.isEmpty()
        ? installer
        : installer.trusting(TrustedCertificates.only(certificates.get()));
  }

  private KibanaInstaller authorized(String header) {
    return new KibanaInstaller(address, Optional.of(header), trust, timeout);
  }

  /** Returns a copy that trusts the context's certificates instead of the JVM's own. */
  public KibanaInstaller trusting(SSLContext context) {
    return new KibanaInstaller(address, authorization, Optional.of(context), timeout);
  }

  /** Returns a copy with a different import timeout. The default is 60 s. */
  public KibanaInstaller within(Duration limit) {
    return new KibanaInstaller(address, authorization, trust, limit);
  }

  /**
   * Imports the data views and dashboards of {@link DashboardFiles}.
   *
   * @throws IOException if any object was not imported; its message says why
   */
  public Installed install() throws IOException, InterruptedException {
    HttpRequest request = request();
    HttpClient.Builder client =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT);
    trust.ifPresent(client::sslContext);
    try (KibanaRequest sending = new KibanaRequest(client.build())) {
      int objects =
          sending
              .send(request, address.kibana(), timeout)
              .objects((int) DashboardFiles.kibana().lines().count());
      return new Installed(objects, address.dashboard(DashboardFiles.OVERVIEW));
    } catch (IOException e) {
      SecretMask mask =
          SecretMask.of(
              SecretMask.credentialsIn(request.headers().firstValue("Authorization").orElse(null)));
      Throwable masked = mask.exception(e);
      throw masked instanceof IOException unchanged
          ? unchanged
          : new IOException(mask.apply(String.valueOf(e.getMessage())), masked.getCause());
    }
  }

  private HttpRequest request() {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(address.imports())
            .header("kbn-xsrf", "true")
            .header("Content-Type", "multipart/form-data; boundary=" + BOUNDARY)
            .POST(BodyPublishers.ofString(body()));
    authorization.ifPresent(value -> authorize(request, value));
    return request.build();
  }

  private static void authorize(HttpRequest.Builder request, String value) {
    try {
      request.header("Authorization", value);
    } catch (IllegalArgumentException _) {
      // Its message would show the key.
      throw new IllegalArgumentException(
          "invalid API key: expected one line of Base64, as shown by Kibana");
    }
  }

  private static String body() {
    return "--"
        + BOUNDARY
        + "\r\nContent-Disposition: form-data; name=\"file\"; filename=\"orca.ndjson\"\r\n"
        + "Content-Type: application/ndjson\r\n\r\n"
        + DashboardFiles.kibana()
        + "\r\n--"
        + BOUNDARY
        + "--\r\n";
  }
}
