package io.orcastrike.spi;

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
