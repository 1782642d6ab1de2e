package io.orcastrike.core.internal.loader;

import java.lang.reflect.Constructor;
import java.security.Provider;
import java.security.Security;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the security providers of tests apart. {@link Security} holds one provider of a name for
 * the whole JVM, and silently ignores later ones. So a second test would get the classes of the
 * first, which reject its own, as Kafka's SASL mechanisms do. The first would never be unloaded.
 *
 * <p>Therefore a test's providers are removed when it is closed, and replaced by those of an open
 * test that has the same classes. While several tests are open, each gets its own SASL mechanisms.
 *
 * <p>Safe for use by many threads.
 */
final class SecurityProviders {
  private static final Logger LOG = LoggerFactory.getLogger(SecurityProviders.class);
  private static final Provider ROUTER = new SaslRouter();

  /** The provider classes of open tests. Its monitor guards the registration of the router. */
  private static final List<Class<? extends Provider>> DEFINED = new CopyOnWriteArrayList<>();

  private SecurityProviders() {}

  /** Notes a test's class before it can be registered, so that the router precedes it. */
  static void defined(Class<? extends Provider> type) {
    synchronized (DEFINED) {
      DEFINED.add(type);
      Security.addProvider(ROUTER);
    }
  }

  /** Tells whether an open test has loaded a provider's class. */
  static boolean hasAny(ClassLoader test) {
    return DEFINED.stream().anyMatch(type -> test.equals(type.getClassLoader()));
  }

  /** Removes a test's providers. One test at a time, or one might pass to a test that is gone. */
  static synchronized void release(ClassLoader test) {
    synchronized (DEFINED) {
      if (!DEFINED.removeIf(type -> test.equals(type.getClassLoader()))) {
        return;
      }
      if (DEFINED.isEmpty()) {
        Security.removeProvider(ROUTER.getName());
      }
    }
    Provider[] all = Security.getProviders();
    for (int i = all.length - 1; i >= 0; i--) { // backwards, so that the positions stay valid
      if (test.equals(all[i].getClass().getClassLoader())) {
        Security.removeProvider(all[i].getName());
        int position = i + 1;
        copy(all[i], DEFINED).ifPresent(heir -> Security.insertProviderAt(heir, position));
      }
    }
  }

  /** Creates a provider from the first class that has the same name as the original's. */
  private static Optional<Provider> copy(Provider original, List<Class<? extends Provider>> types) {
    String name = original.getClass().getName();
    for (Class<? extends Provider> type : types) {
      if (type.getName().equals(name)) {
        try {
          Constructor<? extends Provider> constructor = type.getDeclaredConstructor();
          constructor.setAccessible(true);
          return Optional.of(constructor.newInstance());
        } catch (ReflectiveOperationException | LinkageError e) {
          LOG.warn("cannot create the security provider {} for another test", name, e);
        }
      }
    }
    return Optional.empty();
  }

  /** Offers the calling thread's test its own copy of the provider of a SASL mechanism. */
  private static final class SaslRouter extends Provider {
    private static final long serialVersionUID = 1;

    SaslRouter() {
      super("Orca", "1", "gives each load test its own SASL mechanisms");
    }

    /** {@link Security#getProviders(String)} selects providers by their properties. */
    @Override
    public @Nullable String getProperty(String key) {
      return own(key).map(own -> own.getProperty(key)).orElseGet(() -> super.getProperty(key));
    }

    @Override
    public @Nullable Service getService(String type, String algorithm) {
      return own(type + "." + algorithm).map(own -> own.getService(type, algorithm)).orElse(null);
    }

    private static Optional<Provider> own(String service) {
      if (!service.startsWith("Sasl")
          || !(Thread.currentThread().getContextClassLoader() instanceof TestClassLoader test)) {
        return Optional.empty();
      }
      for (Provider each : Security.getProviders()) {
        if (each.containsKey(service)) {
          return copy(
              each, DEFINED.stream().filter(type -> test.equals(type.getClassLoader())).toList());
        }
      }
      return Optional.empty();
    }
  }
}
