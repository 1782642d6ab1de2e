package io.orcastrike.cli.process;

/**
 * System properties that keep libraries and the JDK from searching all jars at startup. Opening the
 * jars takes a tenth of a second.
 */
public final class StartupProperties {
  /** The JDK's default on Linux. */
  private static final String LINUX_SELECTORS = "sun.nio.ch.EPollSelectorProvider";

  private StartupProperties() {}

  /** Sets the properties. Call this first. */
  public static void answer() {
    answer("slf4j.provider", LogbackProvider.class.getName());
    answer("slf4j.internal.verbosity", "WARN"); // else it logs the provider
    answer("picocli.disable.closures", "true"); // else it looks for Groovy
    answer("io.netty.jfr.enabled", "false"); // else the Redis client loads the Flight Recorder
    answer("io.lettuce.core.jfr", "false");
    if (isOfJdk(LINUX_SELECTORS)) {
      answer("java.nio.channels.spi.SelectorProvider", LINUX_SELECTORS);
    }
  }

  private static void answer(String property, String value) {
    System.getProperties().putIfAbsent(property, value);
  }

  private static boolean isOfJdk(String type) {
    try {
      Class.forName(type, false, null);
      return true;
    } catch (ClassNotFoundException e) {
      return false;
    }
  }
}
