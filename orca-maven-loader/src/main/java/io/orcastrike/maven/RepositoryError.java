package io.orcastrike.maven;

import io.orcastrike.api.internal.Addresses;
import io.orcastrike.api.internal.Causes;
import io.orcastrike.core.internal.net.ConnectionError;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.http.conn.ConnectTimeoutException;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.spi.connector.transport.http.HttpTransporterException;
import org.eclipse.aether.spi.connector.transport.http.RFC9457.HttpRFC9457Exception;
import org.eclipse.aether.transfer.ArtifactNotFoundException;
import org.eclipse.aether.transfer.ChecksumFailureException;
import org.eclipse.aether.transfer.MetadataNotFoundException;
import org.eclipse.aether.transfer.RepositoryOfflineException;
import org.jspecify.annotations.Nullable;

/**
 * An error from one repository.
 *
 * @param text in few words, such as "not found"
 */
record RepositoryError(RemoteRepository repository, Kind kind, String text) {

  /** The kinds of error, most informative first. */
  enum Kind {
    CHECKSUM(
        "the file was corrupted or replaced in transit or in the repository; it was not cached",
        "again, then contact the repository's administrator"),
    UNSET(
        "a login in settings.xml uses a variable that this process does not have",
        "set that variable where Orca runs"),
    ENCRYPTED(
        "settings-security.xml is missing or has another master password, or Maven 4 encrypted"
            + " the password",
        "Maven 3's mvn --encrypt-password, or ${env.NAME} as the password in settings.xml"),
    PROXY(
        "missing or wrong credentials for the proxy in settings.xml",
        "<username> and <password> in its <proxy>"),
    DENIED(
        "missing or wrong credentials for this repository ID in settings.xml",
        "<server> with the repository's id in settings.xml"),
    CERTIFICATE(
        "the repository's certificate is from a private CA, or is not valid for this host",
        "keytool -importcert, to add the CA's certificate to the JVM's cacerts,"
            + " or to a file that -Djavax.net.ssl.trustStore names"),
    SILENT(
        "the network or the repository is overloaded or unresponsive",
        "the repository's URL in curl"),
    UNREACHABLE("a wrong URL, no network, or a proxy is needed", "the repository's URL in curl"),
    OTHER("an unexpected response from the repository", "the repository's URL in curl"),
    OFFLINE(
        "it was never downloaded, or came from a repository with a different ID",
        "once without offline mode"),
    HIDDEN(
        "the repository hides its files without a valid login, or does not have this one",
        "complete that login in settings.xml or the environment, then check for a typo"),
    MISSING(
        "a typo, a version that was not deployed, or a repository that is not configured",
        "add the repository that has it");

    final String cause;
    final String remedy;

    Kind(String cause, String remedy) {
      this.cause = cause;
      this.remedy = remedy;
    }
  }

  static RepositoryError of(RemoteRepository repository, Throwable thrown) {
    for (Throwable each : Causes.of(thrown)) {
      RepositoryError known = known(repository, each);
      if (known != null) {
        return known;
      }
    }
    Optional<ConnectionError> connection = ConnectionError.of(thrown);
    if (connection.isPresent()) {
      return ofConnection(repository, connection.get(), thrown);
    }
    return thrown instanceof ArtifactNotFoundException
            || thrown instanceof MetadataNotFoundException
        ? new RepositoryError(repository, Kind.MISSING, "not found")
        : new RepositoryError(repository, Kind.OTHER, innermost(thrown));
  }

  private static @Nullable RepositoryError known(RemoteRepository repository, Throwable thrown) {
    return switch (thrown) {
      case ChecksumFailureException e ->
          new RepositoryError(repository, Kind.CHECKSUM, "checksum mismatch: " + e.getMessage());
      case HttpTransporterException e -> status(repository, e.getStatusCode());
      case HttpRFC9457Exception e -> status(repository, e.getStatusCode());
      case ConnectTimeoutException _ ->
          new RepositoryError(repository, Kind.UNREACHABLE, "connect timed out");
      case RepositoryOfflineException _ ->
          new RepositoryError(repository, Kind.OFFLINE, "skipped (offline)");
      default -> null;
    };
  }

  private static RepositoryError ofConnection(
      RemoteRepository repository, ConnectionError error, Throwable thrown) {
    Kind kind =
        switch (error.kind()) {
          case UNKNOWN_HOST, CONNECT_TIMEOUT, CANNOT_CONNECT -> Kind.UNREACHABLE;
          case TLS -> rejectsCertificate(thrown) ? Kind.CERTIFICATE : Kind.UNREACHABLE;
          case READ_TIMEOUT -> Kind.SILENT;
          case BROKEN -> Kind.OTHER;
        };
    return new RepositoryError(repository, kind, Addresses.maskLogins(error.text()));
  }

  private static boolean rejectsCertificate(Throwable thrown) {
    return Causes.of(thrown).stream()
        .anyMatch(
            each ->
                each instanceof CertificateException || each instanceof SSLPeerUnverifiedException);
  }

  private static RepositoryError status(RemoteRepository repository, int status) {
    return switch (status) {
      case 401, 403 ->
          new RepositoryError(
              repository,
              Kind.DENIED,
              status
                  + (repository.getAuthentication() == null
                      ? ", without credentials"
                      : ", with the credentials from settings.xml"));
      case 407 -> new RepositoryError(repository, Kind.PROXY, "407 from the proxy");
      case 404, 410 -> new RepositoryError(repository, Kind.MISSING, "not found");
      default -> new RepositoryError(repository, Kind.OTHER, "status " + status);
    };
  }

  /** Returns id and URL of a repository and of those that it replaces, without credentials. */
  static String place(RemoteRepository repository) {
    List<String> replaced =
        repository.getMirroredRepositories().stream().map(RepositoryError::place).toList();
    return "%s (%s)".formatted(repository.getId(), Addresses.shown(repository.getUrl()))
        + (replaced.isEmpty()
            ? ""
            : ", the mirror in settings.xml that replaces " + String.join(" and ", replaced));
  }

  /** Returns the message at the end of the chain of causes. */
  static String innermost(Throwable thrown) {
    Throwable last = Causes.root(thrown);
    return Addresses.maskLogins(String.valueOf(last.getMessage()).replaceAll("\\s+", " ").strip());
  }

  @Override
  public String toString() {
    return place(repository) + ": " + text;
  }
}
