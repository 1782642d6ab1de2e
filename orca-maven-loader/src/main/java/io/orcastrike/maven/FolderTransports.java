package io.orcastrike.maven;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.regex.Pattern;
import org.eclipse.aether.RepositorySystemSession;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.spi.connector.transport.Transporter;
import org.eclipse.aether.spi.connector.transport.TransporterFactory;
import org.eclipse.aether.transfer.NoTransporterException;

/**
 * Opens repositories in folders. Resolver 2.0 parses a {@code file:} URL itself, and fails on a
 * letter such as "ü", escaped or not. It leaves a URL with the scheme {@code FILE:} to the JDK.
 *
 * @param files the resolver's own factory
 */
record FolderTransports(TransporterFactory files) implements TransporterFactory {
  private static final Pattern LETTERS = Pattern.compile("\\P{ASCII}+");
  private static final Pattern WITH_LETTERS = Pattern.compile("(?i)file:/.*%[89a-f].*");

  @Override
  public Transporter newInstance(RepositorySystemSession session, RemoteRepository repository)
      throws NoTransporterException {
    String url =
        LETTERS
            .matcher(repository.getUrl().replace(" ", "%20"))
            .replaceAll(found -> URLEncoder.encode(found.group(), UTF_8));
    if (!WITH_LETTERS.matcher(url).matches()) {
      return files.newInstance(session, repository);
    }
    String forJdk = url.replaceFirst("file", "FILE");
    return files.newInstance(
        session, new RemoteRepository.Builder(repository).setUrl(forJdk).build());
  }

  @Override
  public float getPriority() {
    return files.getPriority();
  }
}
