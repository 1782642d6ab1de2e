package io.orcastrike.core;

/** How many random cases a test tries: six times as many in CI, thirty before a release. */
public final class RandomCases {
  private RandomCases() {}

  /** Returns {@code cases} multiplied by the system property {@code tests.cases}. */
  public static int times(int cases) {
    return cases * Integer.getInteger("tests.cases", 1);
  }

  /** Tells whether the build asks for more cases than the ordinary one, as -Pmachine does. */
  public static boolean areIncreased() {
    return times(1) > 1;
  }
}
