package io.orcastrike.core.internal.loader;

import java.lang.ref.Reference;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns when the class loaders of closed tests pile up. It never asks for a garbage collection.
 *
 * <p>A loader counts as left behind if the test still has threads, or if it has outlived a marker:
 * another class loader, which became softly reachable at that moment. So a loader does not count
 * while the JVM has had no occasion to unload it, or only a cache holds it.
 *
 * <p>Safe for use by many threads.
 */
final class ClosedLoaders {
  private static final Logger LOG = LoggerFactory.getLogger(ClosedLoaders.class);

  /** Some of the JDK's threads and caches keep their first or last user, which is no growth. */
  private static final int TOLERATED = 2;

  private static final int MAX_WATCHED = 1_000;
  private static final int MAX_NAMES = 5;

  private static final Deque<Closed> WATCHED = new ArrayDeque<>();
  private static int tolerated = TOLERATED;

  private record Closed(String name, Reference<ClassLoader> loader, Reference<?> marker) {
    boolean isLeftBehind(Set<ClassLoader> ofThreads) {
      return !loader.refersTo(null)
          && (marker.refersTo(null) || ofThreads.stream().anyMatch(loader::refersTo));
    }
  }

  private ClosedLoaders() {}

  /** Watches a loader, and warns each time that the number of those left behind has doubled. */
  static synchronized void add(ClassLoader loader, String name) {
    WATCHED.removeIf(each -> each.loader().refersTo(null));
    if (WATCHED.size() == MAX_WATCHED) {
      WATCHED.removeLast();
    }
    WATCHED.addFirst(new Closed(name, new WeakReference<>(loader), marker()));
    Set<ClassLoader> ofThreads = LingeringThreads.contextLoaders();
    List<String> left =
        WATCHED.stream().filter(it -> it.isLeftBehind(ofThreads)).map(Closed::name).toList();
    if (left.size() > tolerated) {
      tolerated = 2 * left.size() - 1;
      LOG.warn(
          "{} class loaders of tests that have ended are still in memory ({}), so this process"
              + " grows with each run. A thread, shutdown hook or cache of a library usually holds"
              + " them: shut the library down in the test, or restart this process regularly",
          left.size(),
          String.join(", ", left.stream().distinct().limit(MAX_NAMES).toList()));
    }
  }

  /** The marker defines a class, so that only a collection that unloads classes removes it. */
  private static Reference<?> marker() {
    ClassLoader loader = new URLClassLoader(new URL[0], null);
    Object instance = Proxy.newProxyInstance(loader, new Class<?>[0], (_, _, _) -> null);
    return new SoftReference<>(instance.getClass());
  }
}
