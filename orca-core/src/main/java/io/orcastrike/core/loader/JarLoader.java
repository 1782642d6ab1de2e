package io.orcastrike.core.loader;

import io.orcastrike.api.Experimental;
import io.orcastrike.core.internal.loader.TestAddress;
import io.orcastrike.core.internal.loader.TestJar;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.spi.TestNotFoundException;

/**
 * Loads a test from a jar and the jars its manifest names: {@code shop.jar} or {@code
 * shop.jar#shop.ShopTest}.
 *
 * <p>Safe for use by many threads.
 */
@Experimental
public final class JarLoader implements TestLoader {

  @Override
  public TestBundle find(String test) throws TestNotFoundException {
    return TestJar.files(TestAddress.parse(test)).find(test);
  }
}
