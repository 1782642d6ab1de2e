package io.orcastrike.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Experimental;
import io.orcastrike.result.LockedFile;
import io.orcastrike.spi.LoadedBundle;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestLoader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Contract tests for every {@link TestLoader}, even one whose tests share the classes of this
 * program. A loader that gives each test a class loader of its own extends {@link
 * TestLoaderContract} instead.
 */
@Experimental
@Timeout(60)
public abstract class BasicLoaderContract {
  private static final int FINDERS = 8;

  /** Returns the loader under test, either a new or a shared instance. */
  protected abstract TestLoader loader() throws Exception;

  /** Returns the address of a test that the loader can always find. */
  protected abstract String test() throws Exception;

  @Test
  void findsSameTestByItsAddress() throws Exception {
    try (TestBundle found = loader().find(test());
        TestBundle again = loader().find(found.address());
        LoadedBundle one = found.open();
        LoadedBundle other = again.open()) {
      assertThat(again.address()).isEqualTo(found.address());
      assertThat(again.lock()).isEqualTo(found.lock());
      assertThat(other.test().getClass().getName()).isEqualTo(one.test().getClass().getName());
    }
  }

  @Test
  void createsNewInstanceOnEachOpen() throws Exception {
    try (TestBundle found = loader().find(test());
        LoadedBundle one = found.open();
        LoadedBundle other = found.open()) {
      assertThat(one.test()).isNotNull().isSameAs(one.test()).isNotSameAs(other.test());
    }
  }

  @Test
  void classLoaderLoadsTestClass() throws Exception {
    try (LoadedBundle loaded = loader().load(test())) {
      Class<?> type = loaded.test().getClass();
      assertThat(type.getClassLoader()).isSameAs(loaded.classLoader());
    }
  }

  @Test
  void supportsConcurrentFindAndOpen() throws Exception {
    TestLoader shared = loader();
    String test = test();
    Callable<List<LockedFile>> find =
        () -> {
          try (TestBundle found = shared.find(test);
              LoadedBundle loaded = found.open()) {
            assertThat(loaded.test()).isNotNull();
            return found.lock();
          }
        };
    Set<List<LockedFile>> locks = new HashSet<>();
    try (ExecutorService finders = Executors.newFixedThreadPool(FINDERS)) {
      List<Future<List<LockedFile>>> all = new ArrayList<>();
      for (int i = 0; i < FINDERS; i++) {
        all.add(finders.submit(find));
      }
      for (Future<List<LockedFile>> one : all) {
        locks.add(one.get(30, TimeUnit.SECONDS));
      }
    }
    assertThat(locks).hasSize(1);
  }
}
