package io.orcastrike.junit;

/** Prints a test's measurements to the build log. */
final class Figures {
  private Figures() {}

  static void state(String what, String figures) {
    System.out.println("figures: " + what + ": " + figures);
  }
}
