package io.orcastrike.spi;

import io.orcastrike.api.Experimental;
import io.orcastrike.result.LockedFile;
import java.util.List;

/**
 * The resolved files of a test, before any of its code has run.
 *
 * <p>Implementations are safe for use by many threads.
 */
public interface TestBundle extends AutoCloseable {

  /**
   * Returns an address that other loaders resolve to exactly the same files. Maven coordinates
   * include a snapshot's timestamp, and the class if one was named.
   */
  String address();

  /** Returns the exact files; empty when the test came from the class path. */
  List<LockedFile> lock();

  /**
   * Returns the address of each test in these files, without running test code. If the files
   * declare tests in {@code META-INF/services}, only those are listed. By default, and if the
   * {@link #address} already names a class, that address is the only one. Maven coordinates keep
   * the version that was asked for, such as {@code 1.0-SNAPSHOT}.
   *
   * @throws TestNotFoundException if the files cannot be read, or lack the named test
   */
  @Experimental
  default List<String> tests() throws TestNotFoundException {
    return List.of(address());
  }

  /**
   * Loads the test in its own class loader and instantiates it. Runs test code.
   *
   * @throws TestNotFoundException saying what was looked for, where, and what to do
   */
  LoadedBundle open() throws TestNotFoundException;

  /**
   * Releases the bundle's resources. The caller that found the bundle calls this once, after
   * opening it for the last time. Opened tests stay open. Does nothing by default.
   */
  @Override
  default void close() {}
}
