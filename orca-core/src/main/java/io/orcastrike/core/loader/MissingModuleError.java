package io.orcastrike.core.loader;

/**
 * Thrown when a test uses a module of Orca that the host does not have.
 *
 * <p>It is an error because the JVM passes errors of a class loader on, whereas it replaces the
 * message of a {@link ClassNotFoundException} with the name of the class.
 */
final class MissingModuleError extends NoClassDefFoundError {
  private static final long serialVersionUID = 1L;

  private final String module;

  MissingModuleError(HostLibrary library) {
    super(
        "the test needs %s; add that dependency to the application that loads the test"
            .formatted(library));
    this.module = library.toString();
  }

  /** Returns the module's Maven group and artifact. */
  String module() {
    return module;
  }
}
