package io.orcastrike.maven;

import io.orcastrike.spi.TestNotFoundException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.maven.repository.supplier.RepositorySystemSupplier;
import org.apache.maven.repository.supplier.SessionBuilderSupplier;
import org.apache.maven.settings.Mirror;
import org.apache.maven.settings.Profile;
import org.apache.maven.settings.Repository;
import org.apache.maven.settings.Settings;
import org.eclipse.aether.ConfigurationProperties;
import org.eclipse.aether.RepositoryCache;
import org.eclipse.aether.RepositorySystem;
import org.eclipse.aether.RepositorySystemSession;
import org.eclipse.aether.RepositorySystemSession.CloseableSession;
import org.eclipse.aether.RepositorySystemSession.SessionBuilder;
import org.eclipse.aether.repository.MirrorSelector;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.repository.RepositoryPolicy;
import org.eclipse.aether.spi.connector.transport.TransporterFactory;
import org.eclipse.aether.util.repository.DefaultMirrorSelector;
import org.eclipse.aether.util.repository.SimpleResolutionErrorPolicy;
import org.jspecify.annotations.Nullable;

/**
 * The repositories to search, with Maven's settings applied: mirrors, servers, proxies and
 * profiles.
 */
final class Repositories implements AutoCloseable {
  private static final RemoteRepository CENTRAL =
      remote("central", "https://repo.maven.apache.org/maven2", true, false);

  private final Cache cache = new Cache();
  private final MavenLogins logins;
  private final RepositorySystem system;
  private final CloseableSession session;
  private final List<RemoteRepository> all;

  Repositories(MavenLoaderSettings options, DownloadProgress progress)
      throws TestNotFoundException {
    Settings settings = MavenSettings.read(options);
    MirrorSelector mirrors = mirrors(settings);
    this.logins = new MavenLogins(settings);
    this.system = newSystem();
    SessionBuilder builder =
        new SessionBuilderSupplier(system)
            .get()
            .withLocalRepositoryBaseDirectories(
                Path.of(settings.getLocalRepository()).toAbsolutePath())
            .setCache(cache)
            .setMirrorSelector(mirrors)
            .setOffline(options.offline())
            // A POM cannot add a repository: tests must not choose where files come from.
            .setIgnoreArtifactDescriptorRepositories(true)
            .setChecksumPolicy(RepositoryPolicy.CHECKSUM_POLICY_FAIL)
            .setUpdatePolicy(RepositoryPolicy.UPDATE_POLICY_ALWAYS)
            .setResolutionErrorPolicy(new SimpleResolutionErrorPolicy(false, false))
            .setTransferListener(progress.ofTransfers())
            .setRepositoryListener(progress.ofFiles());
    configure(builder, settings, options);
    logins.addTo(builder);
    this.session = builder.build();
    this.all = system.newResolutionRepositories(session, declared(settings, options, mirrors));
  }

  private static RepositorySystem newSystem() {
    return new RepositorySystemSupplier() {
      @Override
      protected Map<String, TransporterFactory> createTransporterFactories() {
        Map<String, TransporterFactory> factories = super.createTransporterFactories();
        factories.computeIfPresent("file", (_, files) -> new FolderTransports(files));
        return factories;
      }
    }.get();
  }

  /** Sets the resolver's options. As in Maven, profiles and system properties may add others. */
  private static void configure(
      SessionBuilder session, Settings settings, MavenLoaderSettings options) {
    Properties properties = new Properties();
    settings.getProfiles().forEach(each -> properties.putAll(each.getProperties()));
    session.setUserProperties(properties);
    properties.putAll(System.getProperties());
    session
        .setConfigProperties(properties)
        .setConfigProperty(ConfigurationProperties.USER_AGENT, "Apache-Maven (Orca)")
        .setConfigProperty(ConfigurationProperties.CONNECT_TIMEOUT, options.connectMillis())
        .setConfigProperty(ConfigurationProperties.REQUEST_TIMEOUT, options.requestMillis())
        // Load snapshots from the timestamped file, which later builds never overwrite.
        .setConfigProperty("aether.artifactResolver.snapshotNormalization", false)
        // A list of a repository's groups would cost a download even if every file is cached.
        .setConfigProperty("aether.remoteRepositoryFilter.prefixes", false)
        // No lock files, since the local repository may be read-only. Downloads are atomic.
        .setConfigProperty("aether.syncContext.named.factory", "rwlock-local")
        .setConfigProperty("aether.syncContext.named.nameMapper", "gaecv");
  }

  private static MirrorSelector mirrors(Settings settings) {
    DefaultMirrorSelector mirrors = new DefaultMirrorSelector();
    for (Mirror each : settings.getMirrors()) {
      mirrors.add(
          each.getId(),
          each.getUrl(),
          each.getLayout(),
          false,
          each.isBlocked(),
          each.getMirrorOf(),
          each.getMirrorOfLayouts());
    }
    return each -> each.getProtocol().equals("file") ? null : mirrors.getMirror(each);
  }

  /** Returns the loader's repositories, those of the profiles, and Central. */
  private static List<RemoteRepository> declared(
      Settings settings, MavenLoaderSettings options, MirrorSelector mirrors) {
    Map<String, RemoteRepository> byId = new LinkedHashMap<>();
    options
        .repositories()
        .forEach((id, url) -> byId.put(id, remote(id, url, true, options.snapshots())));
    for (Profile profile : settings.getProfiles()) {
      for (Repository each : profile.getRepositories()) {
        boolean releases = each.getReleases() == null || each.getReleases().isEnabled();
        boolean snapshots =
            each.getSnapshots() == null ? options.snapshots() : each.getSnapshots().isEnabled();
        byId.put(each.getId(), remote(each.getId(), each.getUrl(), releases, snapshots));
      }
    }
    RemoteRepository central = byId.computeIfAbsent(CENTRAL.getId(), _ -> CENTRAL);
    // Central has no snapshots, but a company's mirror of it often has.
    if (options.snapshots() && mirrors.getMirror(central) != null) {
      byId.put(
          central.getId(),
          new RemoteRepository.Builder(central).setSnapshotPolicy(policy(true)).build());
    }
    return List.copyOf(byId.values());
  }

  private static RemoteRepository remote(
      String id, String url, boolean releases, boolean snapshots) {
    return new RemoteRepository.Builder(id, "default", url)
        .setReleasePolicy(policy(releases))
        .setSnapshotPolicy(policy(snapshots))
        .build();
  }

  private static RepositoryPolicy policy(boolean isEnabled) {
    return new RepositoryPolicy(
        isEnabled, RepositoryPolicy.UPDATE_POLICY_ALWAYS, RepositoryPolicy.CHECKSUM_POLICY_FAIL);
  }

  RepositorySystem system() {
    return system;
  }

  RepositorySystemSession session() {
    return session;
  }

  List<RemoteRepository> all() {
    return all;
  }

  MavenLogins logins() {
    return logins;
  }

  DownloadFolder local() {
    return new DownloadFolder(session.getLocalRepository().getBasePath());
  }

  /** Returns the ids and URLs. */
  String described() {
    return all.stream().map(RepositoryError::place).collect(Collectors.joining(", "));
  }

  @Override
  public void close() {
    try (system;
        session) {
      cache.close();
    }
  }

  /** The resolver keeps its connections in the session's cache, and never closes them. */
  private static final class Cache implements RepositoryCache {
    private final Map<Object, Object> values = new ConcurrentHashMap<>();

    @Override
    public @Nullable Object get(RepositorySystemSession session, Object key) {
      return values.get(key);
    }

    @Override
    public void put(RepositorySystemSession session, Object key, @Nullable Object value) {
      values.compute(key, (_, _) -> value);
    }

    @Override
    public Object computeIfAbsent(
        RepositorySystemSession session, Object key, Supplier<Object> supplier) {
      return values.computeIfAbsent(key, _ -> supplier.get());
    }

    void close() {
      for (Object each : values.values()) {
        if (each instanceof Closeable connections) {
          try {
            connections.close();
          } catch (IOException _) {
            // they are unusable either way
          }
        }
      }
    }
  }
}
