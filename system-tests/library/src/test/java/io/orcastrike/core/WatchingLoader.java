package io.orcastrike.core;

import io.orcastrike.result.LockedFile;
import io.orcastrike.spi.LoadedBundle;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.spi.TestNotFoundException;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Counts the class loaders that it has opened and that are still reachable. */
final class WatchingLoader implements TestLoader {
  private static final Duration PATIENCE = Duration.ofSeconds(40);

  private final Queue<WeakReference<ClassLoader>> loaders = new ConcurrentLinkedQueue<>();
  private final TestLoader loader;

  WatchingLoader(TestLoader loader) {
    this.loader = loader;
  }

  @Override
  public TestBundle find(String test) throws TestNotFoundException {
    TestBundle found = loader.find(test);
    return new TestBundle() {
      @Override
      public String address() {
        return found.address();
      }

      @Override
      public List<LockedFile> lock() {
        return found.lock();
      }

      @Override
      public LoadedBundle open() throws TestNotFoundException {
        LoadedBundle loaded = found.open();
        loaders.add(new WeakReference<>(loaded.classLoader()));
        return loaded;
      }
    };
  }

  int opened() {
    return loaders.size();
  }

  long held() {
    return loaders.stream().filter(each -> !each.refersTo(null)).count();
  }

  /**
   * Collects until no loader is held, for a bounded time. Some threads end just after they have
   * said so, and the JIT compiler holds the classes that it has seen until it is done with a
   * method.
   */
  void collect() {
    long until = System.nanoTime() + PATIENCE.toNanos();
    while (held() > 0 && System.nanoTime() < until) {
      System.gc();
    }
  }
}
