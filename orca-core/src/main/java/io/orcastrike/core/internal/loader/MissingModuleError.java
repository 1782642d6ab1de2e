package io.orcastrike.core.internal.loader;

/**
 * Thrown when a test uses a module of Orca that the host does not provide.
 *
 * <p>It is an error because the JVM passes errors of a class loader on, whereas it replaces the
 * message of a {@link ClassNotFoundException} with the name of the class.
 */
final class MissingModuleError extends NoClassDefFoundError {
  private static final long serialVersionUID = 1L;

  private final String needed;
  private final String remedy;

  private MissingModuleError(String needed, String remedy) {
    super("the test needs %s; %s".formatted(needed, remedy));
    this.needed = needed;
    this.remedy = remedy;
  }

  static MissingModuleError notInHost(HostLibrary module) {
    return new MissingModuleError(
        module.toString(), "add that dependency to the application that loads the test");
  }

  static MissingModuleError notForTests(String className) {
    return new MissingModuleError(
        className + ", which is not available to tests",
        "use only orca-api and the clients, such as orca-http");
  }

  /** Returns the module's Maven group and artifact, or names the class. */
  String needed() {
    return needed;
  }

  String remedy() {
    return remedy;
  }
}
