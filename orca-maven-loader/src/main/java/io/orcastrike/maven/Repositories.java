package io.orcastrike.maven;

import static java.nio.charset.StandardCharsets.UTF_8;

import eu.maveniverse.maven.mima.context.Context;
import eu.maveniverse.maven.mima.context.ContextOverrides;
import eu.maveniverse.maven.mima.context.ContextOverrides.AddRepositoriesOp;
import eu.maveniverse.maven.mima.context.ContextOverrides.ChecksumPolicy;
import eu.maveniverse.maven.mima.context.ContextOverrides.SnapshotUpdatePolicy;
import eu.maveniverse.maven.mima.runtime.standalonestatic.StandaloneStaticRuntime;
import io.orcastrike.spi.TestNotFoundException;
import java.io.Closeable;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.maven.settings.building.SettingsBuildingException;
import org.apache.maven.settings.building.SettingsProblem;
import org.eclipse.aether.ConfigurationProperties;
import org.eclipse.aether.DefaultRepositorySystemSession;
import org.eclipse.aether.RepositorySystem;
import org.eclipse.aether.RepositorySystemSession;
import org.eclipse.aether.repository.MirrorSelector;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.repository.RepositoryPolicy;

/**
 * The repositories to search, with Maven's settings applied: mirrors, servers, proxies and
 * profiles.
 */
final class Repositories implements AutoCloseable {
  private static final Pattern ESCAPED_LETTERS = Pattern.compile("(?i)(?:%[89a-f]\\p{XDigit}){2,}");

  // The key of the library's connections, which it closes only on garbage collection.
  private static final String CONNECTIONS = "org.eclipse.aether.transport.http.GlobalState";

  private static final RepositoryPolicy ENABLED =
      new RepositoryPolicy(
          true, RepositoryPolicy.UPDATE_POLICY_ALWAYS, RepositoryPolicy.CHECKSUM_POLICY_FAIL);

  private final UnresolvedLogins logins = new UnresolvedLogins();
  private final Context context;
  private final DefaultRepositorySystemSession session;
  private final List<RemoteRepository> all;

  private Repositories(Context context, boolean snapshots) {
    this.context = context;
    this.session = new DefaultRepositorySystemSession(context.repositorySystemSession());
    session.setLocalRepositoryManager(
        new SharedLocalRepository(session.getLocalRepositoryManager()));
    List<RemoteRepository> bare = new ArrayList<>(context.remoteRepositories());
    if (bare.stream().noneMatch(Repositories::isCentral)) {
      bare.add(ContextOverrides.CENTRAL);
    }
    MirrorSelector mirrors = session().getMirrorSelector();
    // Central has no snapshots, but a company's mirror of it often has.
    bare.replaceAll(
        each ->
            snapshots && isCentral(each) && mirrors.getMirror(each) != null
                ? new RemoteRepository.Builder(each).setSnapshotPolicy(ENABLED).build()
                : each);
    session.setMirrorSelector(
        each -> each.getProtocol().equals("file") ? null : mirrors.getMirror(each));
    this.all =
        system().newResolutionRepositories(session, bare).stream()
            .map(each -> logins.withhold(each, session))
            .toList();
  }

  private static boolean isCentral(RemoteRepository repository) {
    return repository.getId().equals(ContextOverrides.CENTRAL.getId());
  }

  static Repositories open(MavenLoaderSettings options, DownloadProgress progress)
      throws TestNotFoundException {
    requireText();
    ContextOverrides.Builder overrides =
        ContextOverrides.create()
            .withUserSettings(true)
            .repositories(own(options))
            .addRepositoriesOp(AddRepositoriesOp.PREPEND)
            .keepBareRepositories(true)
            .offline(options.offline())
            // A POM cannot add a repository: tests must not choose where files come from.
            .ignoreArtifactDescriptorRepositories(true)
            .checksumPolicy(ChecksumPolicy.FAIL)
            .snapshotUpdatePolicy(SnapshotUpdatePolicy.ALWAYS)
            .transferListener(progress.ofTransfers())
            .repositoryListener(progress.ofFiles())
            .configProperties(
                Map.of(
                    ConfigurationProperties.CONNECT_TIMEOUT,
                    options.connectMillis(),
                    ConfigurationProperties.REQUEST_TIMEOUT,
                    options.requestMillis(),
                    // Load snapshots from the timestamped file, which later builds
                    // never overwrite.
                    "aether.artifactResolver.snapshotNormalization",
                    false));
    options.localRepository().ifPresent(overrides::withLocalRepositoryOverride);
    if (options.settings().isPresent()) {
      Path settings = options.settings().get();
      requireFile(settings);
      overrides.withUserSettingsXmlOverride(settings);
      Path security = settings.resolveSibling("settings-security.xml");
      if (Files.exists(security)) {
        overrides.withUserSettingsSecurityXmlOverride(security);
      }
    }
    try {
      return new Repositories(
          new StandaloneStaticRuntime().create(overrides.build()), options.snapshots());
    } catch (IllegalStateException e) {
      throw unreadable(options, e);
    }
  }

  private static List<RemoteRepository> own(MavenLoaderSettings options) {

    RepositoryPolicy no = new RepositoryPolicy(false, null, null);
    return options.repositories().entrySet().stream()
        .map(
            each ->
                new RemoteRepository.Builder(each.getKey(), "default", withLetters(each.getValue()))
                    .setReleasePolicy(ENABLED)
                    .setSnapshotPolicy(options.snapshots() ? ENABLED : no)
                    .build())
        .toList();
  }

  /**
   * Checks that all system properties are strings, as the resolver assumes. A test may have added
   * others.
   */
  private static void requireText() throws TestNotFoundException {
    for (Map.Entry<Object, Object> each : System.getProperties().entrySet()) {
      if (!(each.getKey() instanceof String && each.getValue() instanceof String)) {
        throw TestNotFoundException.of(
            "cannot read Maven settings: a system property is not a string",
            "%s, a %s".formatted(each.getKey(), each.getValue().getClass().getName()),
            "an earlier test in this process set it",
            "restarting this process, and using System.setProperty in that test");
      }
    }
  }

  private static void requireFile(Path settings) throws TestNotFoundException {
    if (!Files.isRegularFile(settings)) {
      throw TestNotFoundException.of(
          "settings file not found",
          settings.toAbsolutePath(),
          "a typo in the path",
          "ls " + settings.toAbsolutePath().getParent());
    }
  }

  /** Reports only locations, since a parser's message could quote a password. */
  private static TestNotFoundException unreadable(
      MavenLoaderSettings options, IllegalStateException e) {
    String where = options.settings().map(String::valueOf).orElse("settings.xml");
    if (e.getCause() instanceof SettingsBuildingException invalid) {
      where +=
          invalid.getProblems().stream()
              .map(SettingsProblem::getLocation)
              .collect(Collectors.joining(", ", " (", ")"));
    }
    return TestNotFoundException.of(
        "cannot read Maven settings",
        where,
        "malformed XML, or an invalid value",
        "mvn help:effective-settings");
  }

  RepositorySystem system() {
    return context.repositorySystem();
  }

  RepositorySystemSession session() {
    return session;
  }

  List<RemoteRepository> all() {
    return all;
  }

  UnresolvedLogins logins() {
    return logins;
  }

  DownloadFolder local() {
    return new DownloadFolder(
        session().getLocalRepository().getBasedir().toPath().toAbsolutePath());
  }

  /** Returns the ids and URLs. */
  String described() {
    return all.stream().map(RepositoryError::place).collect(Collectors.joining(", "));
  }

  @Override
  public void close() {
    try {
      if (session().getCache().get(session(), CONNECTIONS) instanceof Closeable connections) {
        connections.close();
      }
    } catch (IOException _) {
      // they are unusable either way
    } finally {
      context.close();
    }
  }

  /** Resolver would read the two escapes of a letter such as "ü" in a file URL as two letters. */
  private static String withLetters(String url) {
    return url.startsWith("file:")
        ? ESCAPED_LETTERS.matcher(url).replaceAll(found -> URLDecoder.decode(found.group(), UTF_8))
        : url;
  }
}
