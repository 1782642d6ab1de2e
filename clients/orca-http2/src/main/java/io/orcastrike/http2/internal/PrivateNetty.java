package io.orcastrike.http2.internal;

import io.netty.util.ResourceLeakDetector;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Sets up Orca's relocated copy of Netty. */
public final class PrivateNetty {
  private PrivateNetty() {}

  /**
   * Runs code that may be the first to use Netty, and returns its result.
   *
   * <p>Netty keeps stack traces of the thread that initializes it. So the code runs on a new
   * virtual thread, which holds none of a test's classes.
   */
  public static <T> T initialize(Supplier<T> firstUse) {
    return CompletableFuture.supplyAsync(
            () -> {
              disableLeakDetection();
              return firstUse.get();
            },
            Thread::startVirtualThread)
        .join();
  }

  /**
   * By default, Netty takes stack traces for one buffer in 128. The setting and its property are
   * relocated, so they do not affect an application's own Netty.
   */
  private static void disableLeakDetection() {
    if (System.getProperty("io.netty.leakDetection.level") == null) {
      ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.DISABLED);
    }
  }
}
