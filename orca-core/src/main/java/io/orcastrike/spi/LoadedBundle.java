package io.orcastrike.spi;

import io.orcastrike.api.LoadTest;

/**
 * A test in a class loader of its own.
 *
 * <p>Used by one thread at a time.
 */
public interface LoadedBundle extends AutoCloseable {

  /** Returns the test instance, the same one on every call. */
  LoadTest test();

  /** Returns the class loader for every thread that runs code of the test. */
  ClassLoader classLoader();

  /** Closes the class loader. Called once, after all test code has run. */
  @Override
  void close();
}
