package io.orcastrike.core.internal.recorder;

import java.util.List;

/**
 * Distinguishes the test author's code from libraries. Author code is in the test's package or
 * shares its first two segments, such as {@code com.acme}.
 *
 * <p>Immutable.
 */
final class AuthorCode {
  private static final List<String> PLATFORM =
      List.of(
          "java.",
          "jdk.",
          "sun.",
          "com.sun.",
          "io.orcastrike.api.",
          "io.orcastrike.core.",
          "io.orcastrike.http.",
          "io.orcastrike.http2.",
          "io.orcastrike.shaded.");

  /** The prefix of the author's class names; empty for the default package. */
  private final String begin;

  AuthorCode(String testClass) {
    int first = testClass.indexOf('.');
    int second = testClass.indexOf('.', first + 1);
    this.begin = testClass.substring(0, (second < 0 ? first : second) + 1);
  }

  /**
   * Returns an exception's source line, such as {@code ShopTest.java:42}. Falls back from the
   * author's code to a library, then to an empty string.
   *
   * @param causes an exception and its causes; the innermost is last and takes priority
   */
  String place(List<Throwable> causes) {
    String ofLibrary = "";
    for (Throwable each : causes.reversed()) {
      for (StackTraceElement frame : each.getStackTrace()) {
        if (frame.getFileName() == null || isPlatform(frame.getClassName())) {
          continue;
        }
        if (isOwn(frame.getClassName())) {
          return place(frame);
        }
        ofLibrary = ofLibrary.isEmpty() ? place(frame) : ofLibrary;
      }
    }
    return ofLibrary;
  }

  private boolean isOwn(String className) {
    return begin.isEmpty() ? className.indexOf('.') < 0 : className.startsWith(begin);
  }

  private static boolean isPlatform(String className) {
    for (String each : PLATFORM) {
      if (className.startsWith(each)) {
        return true;
      }
    }
    return false;
  }

  private static String place(StackTraceElement frame) {
    return frame.getFileName() + ":" + frame.getLineNumber();
  }
}
