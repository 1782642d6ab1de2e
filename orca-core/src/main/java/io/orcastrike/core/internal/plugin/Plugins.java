package io.orcastrike.core.internal.plugin;

import static java.util.stream.Collectors.joining;

import io.orcastrike.api.internal.Addresses;
import io.orcastrike.core.internal.net.TimeLimit;
import io.orcastrike.spi.Provider;
import io.orcastrike.spi.ResultSink;
import io.orcastrike.spi.SinkProvider;
import io.orcastrike.spi.Transport;
import io.orcastrike.spi.TransportProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.security.CodeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The providers of sinks and transports, by scheme.
 *
 * <pre>{@code
 * Plugins plugins = Plugins.load(List.of(Path.of("plugins")));
 * PluginSettings settings = PluginSettings.of(System.getenv());
 * Transport broker = plugins.transport("jms://broker:61616").open(settings);
 * ResultSink chat = plugins.sink("chat:https://hooks.example/TOKEN").open(settings);
 * }</pre>
 *
 * <p>Providers come from the class loader that loaded Orca, and from the given path. The thread's
 * context class loader is never searched, because it may be a test's.
 *
 * <p>Safe for use by many threads.
 */
public final class Plugins implements AutoCloseable {
  private static final Duration TIME_LIMIT = Duration.ofSeconds(30);

  private final @Nullable PluginClassLoader loader;
  private final Duration timeLimit;
  private final Map<String, List<SinkProvider>> sinks;
  private final Map<String, List<TransportProvider>> transports;

  private Plugins(@Nullable PluginClassLoader loader, Duration timeLimit) throws IOException {
    this.loader = loader;
    this.timeLimit = timeLimit;
    try {
      sinks = providers(SinkProvider.class);
      transports = providers(TransportProvider.class);
    } catch (ServiceConfigurationError | LinkageError | RuntimeException e) {
      throw new IOException("cannot load a plug-in: " + PluginGuard.describe(e), e);
    }
  }

  /**
   * Loads the providers on Orca's own class path and on a path of plug-ins. This runs their code.
   *
   * <p>The plug-ins share one class loader. It sees their files, the JDK, Orca and SLF4J, and the
   * host's Jackson unless they bring their own. Orca's other libraries cannot conflict with theirs.
   *
   * @param path the plug-ins and their libraries: jars, folders of jars, or folders of classes; may
   *     be empty
   * @throws IOException if a file is missing or is not a jar, or if a provider is in two files,
   *     cannot be instantiated, or takes more than 30 s
   */
  public static Plugins load(List<Path> path) throws IOException, InterruptedException {
    return load(path, TIME_LIMIT);
  }

  static Plugins load(List<Path> path, Duration timeLimit)
      throws IOException, InterruptedException {
    ClassLoader host = Plugins.class.getClassLoader();
    PluginClassLoader loader = path.isEmpty() ? null : PluginClassLoader.of(path, host);
    try {
      return TimeLimit.open(
          "loading the plug-ins",
          timeLimit,
          () -> {
            Thread.currentThread().setContextClassLoader(loader == null ? host : loader);
            return new Plugins(loader, timeLimit);
          });
    } catch (IOException | InterruptedException e) {
      if (loader != null) {
        loader.close();
      }
      throw e;
    }
  }

  private <P extends Provider> Map<String, List<P>> providers(Class<P> type) throws IOException {
    List<ServiceLoader.Provider<P>> found =
        new ArrayList<>(ServiceLoader.load(type, Plugins.class.getClassLoader()).stream().toList());
    if (loader != null) {
      for (ServiceLoader.Provider<P> each : ServiceLoader.load(type, loader).stream().toList()) {
        loader.requireOneCopy(each.type());
        found.add(each);
      }
    }
    Map<String, List<P>> byScheme = new TreeMap<>();
    Set<Class<?>> seen = new HashSet<>(); // a plug-in's libraries may include Orca's own
    for (ServiceLoader.Provider<P> each : found) {
      if (seen.add(each.type())) {
        P provider = each.get();
        for (String scheme : provider.schemes()) {
          byScheme.computeIfAbsent(scheme, _ -> new ArrayList<>()).add(provider);
        }
      }
    }
    return byScheme;
  }

  /**
   * Looks up the provider of a sink.
   *
   * @throws IllegalArgumentException unless exactly one provider has the address's scheme, or if
   *     that provider rejects the address
   */
  public Endpoint<ResultSink> sink(String address) {
    SinkProvider provider = choose("sink", sinks, address);
    return new Endpoint<>(
        ResultSink.class,
        new PluginGuard(provider, address),
        settings -> provider.create(address, settings),
        timeLimit);
  }

  /**
   * Looks up the provider of a transport.
   *
   * @throws IllegalArgumentException unless exactly one provider has the address's scheme, or if
   *     that provider rejects the address
   */
  public Endpoint<Transport> transport(String address) {
    TransportProvider provider = choose("transport", transports, address);
    return new Endpoint<>(
        Transport.class,
        new PluginGuard(provider, address),
        settings -> provider.connect(address, settings),
        timeLimit);
  }

  private static <P extends Provider> P choose(
      String kind, Map<String, List<P>> byScheme, String address) {
    String scheme = address.substring(0, Math.max(0, address.indexOf(':')));
    List<P> providers = byScheme.getOrDefault(scheme, List.of());
    if (providers.isEmpty()) {
      throw new IllegalArgumentException(
          "no %s for the address %s; known schemes: %s"
              .formatted(
                  kind,
                  Addresses.serverOnly(address),
                  byScheme.isEmpty() ? "none" : String.join(", ", byScheme.keySet())));
    }
    if (providers.size() > 1) {
      throw new IllegalArgumentException(
          "more than one %s has the scheme %s: %s; remove all but one"
              .formatted(
                  kind,
                  scheme,
                  providers.stream().map(Plugins::located).collect(joining(" and "))));
    }
    return providers.getFirst();
  }

  private static String located(Provider provider) {
    CodeSource source = provider.getClass().getProtectionDomain().getCodeSource();
    return provider.getClass().getName() + (source == null ? "" : " in " + source.getLocation());
  }

  /** Closes the plug-ins' files. Close their sinks and transports first. */
  @Override
  public void close() throws IOException {
    if (loader != null) {
      loader.close();
    }
  }
}
