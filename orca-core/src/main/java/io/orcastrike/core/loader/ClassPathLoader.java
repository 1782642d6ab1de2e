package io.orcastrike.core.loader;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.LoadTest;
import io.orcastrike.result.LockedFile;
import io.orcastrike.spi.LoadedBundle;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestLoader;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Loads a test from this program's class path. Each load gives a new instance without reloading
 * classes.
 *
 * <p>Safe for use by many threads, if the supplier is.
 */
@Experimental
public final class ClassPathLoader implements TestLoader {
  private final Supplier<? extends LoadTest> supplier;
  private final String name;
  private final AtomicReference<@Nullable LoadTest> first;

  /**
   * Creates a loader. The supplier is called now for the first load, and again for each later load.
   */
  public ClassPathLoader(Supplier<? extends LoadTest> supplier) {
    LoadTest test = supplier.get();
    this.supplier = supplier;
    this.name = test.getClass().getName();
    this.first = new AtomicReference<>(test);
  }

  /** Returns the name of the test's class. */
  public String name() {
    return name;
  }

  @Override
  public TestBundle find(String test) {
    return new OnClassPath();
  }

  private final class OnClassPath implements TestBundle {
    @Override
    public String address() {
      return name;
    }

    @Override
    public List<LockedFile> lock() {
      return List.of();
    }

    @Override
    public LoadedBundle open() {
      LoadTest prepared = first.getAndSet(null);
      return new Shared(prepared == null ? supplier.get() : prepared);
    }
  }

  private record Shared(LoadTest test) implements LoadedBundle {
    @Override
    public ClassLoader classLoader() {
      return test.getClass().getClassLoader();
    }

    @Override
    public void close() {
      // the class loader is the program's own
    }
  }
}
