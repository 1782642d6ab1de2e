package io.orcastrike.core.internal.loader;

import io.orcastrike.result.LockedFile;
import io.orcastrike.spi.LoadedBundle;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.spi.TestNotFoundException;
import java.util.List;

/** A leader's loader whose lock does not match its files. */
record OtherLock(TestLoader loader) implements TestLoader {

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
        return found.lock().stream()
            .map(file -> new LockedFile(file.name(), "0".repeat(64)))
            .toList();
      }

      @Override
      public LoadedBundle open() throws TestNotFoundException {
        return found.open();
      }

      @Override
      public void close() {
        found.close();
      }
    };
  }
}
