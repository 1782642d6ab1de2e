package io.orcastrike.cli.doctor;

import io.orcastrike.core.internal.net.ConnectionError;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Checks that a test repository is reachable. Does not check credentials. */
record RepositoryCheck(String id, URI url) implements Check {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  @Override
  public List<CheckOutcome> run() throws InterruptedException {
    String check = "repository " + id;
    if ("file".equals(url.getScheme())) {
      return List.of(
          Files.isDirectory(Path.of(url))
              ? CheckOutcome.ok(check, "local folder " + Path.of(url))
              : CheckOutcome.trouble(check, "folder not found: " + Path.of(url), "check the URL"));
    }
    try (HttpClient client = HttpClient.newBuilder().connectTimeout(TIMEOUT).build()) {
      HttpRequest request =
          HttpRequest.newBuilder(url)
              .timeout(TIMEOUT)
              .method("HEAD", HttpRequest.BodyPublishers.noBody())
              .build();
      int status = client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
      return List.of(found(check, status));
    } catch (IOException e) {
      String reason =
          ConnectionError.of(e).map(ConnectionError::text).orElse(e.getClass().getSimpleName());
      return List.of(
          CheckOutcome.trouble(
              check,
              "%s cannot be reached (%s)".formatted(url, reason),
              "check the URL and the network, or configure a mirror in settings.xml"));
    }
  }

  private CheckOutcome found(String check, int status) {
    String figure = "%s returned %s".formatted(url, status);
    if (status >= 500) {
      return CheckOutcome.trouble(check, figure, "check the repository's log");
    }
    return status == 401 || status == 403
        ? CheckOutcome.warning(
            check, figure, "authentication required: add a <server> to settings.xml with id " + id)
        : CheckOutcome.ok(check, figure);
  }
}
