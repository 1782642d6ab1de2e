package io.orcastrike.cli.option;

import io.orcastrike.api.internal.Addresses;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.TestEnvironment;
import io.orcastrike.elasticsearch.ElasticsearchAddress;
import io.orcastrike.elasticsearch.TrustedCertificates;
import io.orcastrike.elasticsearch.kibana.KibanaInstaller;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Connection options for Elasticsearch and Kibana. Credentials come from the environment only. */
public final class ElasticsearchOptions {
  private static final String API_KEY = "ORCA_ES_API_KEY";
  private static final String USER = "ORCA_ES_USER";
  private static final String PASSWORD = "ORCA_ES_PASSWORD";

  @Option(
      names = "--es-certificates",
      paramLabel = "FILE",
      description =
          "PEM certificates to trust instead of the JVM's. Credentials come from"
              + " ORCA_ES_API_KEY, or ORCA_ES_USER and ORCA_ES_PASSWORD; append _FILE to read"
              + " the key or password from a file.")
  @Nullable Path certificates;

  /** Returns the server's address, with credentials from the environment. */
  public ElasticsearchAddress server(String address, Console console) throws CliException {
    try {
      ElasticsearchAddress server = ElasticsearchAddress.at(address);
      Optional<String> key = secret(API_KEY, console);
      String user = console.environment().getOrDefault(USER, "");
      if (key.isPresent()) {
        server = server.apiKey(key.get());
      } else if (!user.isEmpty()) {
        server = server.user(user, password(console));
      }
      return certificates == null ? server : server.trusting(readable(console));
    } catch (IllegalArgumentException e) {
      throw LoadOptions.slip(String.valueOf(e.getMessage()), "https://localhost:9200");
    }
  }

  /**
   * Returns a Kibana installer, with credentials from the environment.
   *
   * @throws IOException if the certificates cannot be read
   */
  public KibanaInstaller kibana(String address, Console console) throws CliException, IOException {
    KibanaInstaller install = KibanaInstaller.at(uri(address));
    Optional<String> key = secret(API_KEY, console);
    String user = console.environment().getOrDefault(USER, "");
    if (key.isPresent()) {
      install = install.withApiKey(key::get);
    } else if (!user.isEmpty()) {
      String password = password(console);
      install = install.as(user, () -> password);
    }
    return certificates == null
        ? install
        : install.trusting(TrustedCertificates.only(readable(console)));
  }

  private static URI uri(String address) {
    try {
      return new URI(address);
    } catch (URISyntaxException e) { // its message quotes the whole address
      throw new IllegalArgumentException(
          "malformed Kibana address %s: %s".formatted(Addresses.rejected(address), e.getReason()));
    }
  }

  private static String password(Console console) throws CliException {
    return secret(PASSWORD, console)
        .orElseThrow(
            () ->
                CliException.of(
                    "$%s is set, but neither $%s nor $%s_FILE is"
                        .formatted(USER, PASSWORD, PASSWORD),
                    "the environment",
                    "a variable that was not exported",
                    "read -rs %s && export %s".formatted(PASSWORD, PASSWORD)));
  }

  private static Optional<String> secret(String variable, Console console) throws CliException {
    Map<String, String> environment = console.environment();
    String file = environment.getOrDefault(variable + "_FILE", "");
    if (file.isEmpty()) {
      return Optional.ofNullable(environment.get(variable)).filter(value -> !value.isEmpty());
    }
    try {
      return Optional.of(TestEnvironment.content(console.directory().resolve(file)));
    } catch (IOException e) {
      throw CliException.of(
          "cannot read the file in $%s_FILE".formatted(variable),
          file,
          "a wrong path",
          "ls -l " + file);
    }
  }

  private Path readable(Console console) throws CliException {
    Path file = console.directory().resolve(String.valueOf(certificates));
    if (!Files.isReadable(file)) {
      throw LoadOptions.slip(
          "--es-certificates must be a readable file, was " + certificates,
          "ls -l " + certificates);
    }
    return file;
  }
}
