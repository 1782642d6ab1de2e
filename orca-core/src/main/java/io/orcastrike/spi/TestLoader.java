package io.orcastrike.spi;

import io.orcastrike.api.Experimental;

/**
 * Finds a test. The leader and each drone have their own loader.
 *
 * <p>Implementations are safe for use by many threads.
 */
public interface TestLoader {

  /**
   * Finds a test's files and fetches missing ones, without running test code. The leader and each
   * drone call this once per run, on a thread that may block. An interrupt ends the search. The
   * caller must close the result.
   *
   * @param test an address that the loader understands: a path, coordinates, a class name
   * @throws TestNotFoundException saying what was looked for, where, and what to do
   */
  TestBundle find(String test) throws TestNotFoundException;

  /**
   * Rejects a test that {@link #find} is sure to reject, such as one that an allow-list excludes. A
   * drone calls this when it is offered a run, so that the leader does not call {@code setUp} for a
   * run that no drone will join. It must return at once, and fetch nothing. By default it accepts
   * every test. A loader that delegates to another should delegate this method too.
   *
   * @throws TestNotFoundException saying why the test is rejected
   */
  @Experimental
  default void precheck(String test) throws TestNotFoundException {}

  /**
   * Finds and opens a test, for callers that do not need to compare its files.
   *
   * @throws TestNotFoundException saying what was looked for, where, and what to do
   */
  default LoadedBundle load(String test) throws TestNotFoundException {
    try (TestBundle found = find(test)) {
      return found.open();
    }
  }
}
