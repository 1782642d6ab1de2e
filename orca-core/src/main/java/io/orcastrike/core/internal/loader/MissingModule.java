package io.orcastrike.core.internal.loader;

/**
 * A module of Orca that a test uses, and that the host does not provide.
 *
 * @param needed the module's Maven group and artifact, or a phrase that names the class
 */
record MissingModule(String needed, String remedy) {
  static MissingModule notInHost(HostLibrary module) {
    return new MissingModule(
        module.toString(), "add that dependency to the application that loads the test");
  }

  static MissingModule notForTests(String className) {
    return new MissingModule(
        className + ", which is not available to tests",
        "use only orca-api and the clients, such as orca-http");
  }

  String message() {
    return "the test needs %s; %s".formatted(needed, remedy);
  }
}
