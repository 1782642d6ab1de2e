package io.orcastrike.core.internal.loader;

import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The location of a test: a file or folder, plus the class if it holds several tests. Written as
 * {@code path}, {@code path#class} or {@code path:class}.
 *
 * <p>Immutable.
 *
 * @param file as given
 * @param className empty: the only test there is
 */
public record TestAddress(Path file, Optional<String> className) {
  // A single character before the colon is a Windows drive, as in C:\tests\shop.jar.
  private static final Pattern WITH_CLASS =
      Pattern.compile("(.+(?=#)|.{2,})[#:]([\\p{L}_$][\\p{L}\\p{N}_$.]*)");

  /**
   * Reads an address.
   *
   * @throws java.nio.file.InvalidPathException if the path is invalid on this platform
   */
  public static TestAddress parse(String text) {
    Matcher matcher = WITH_CLASS.matcher(text);
    return matcher.matches()
        ? new TestAddress(Path.of(matcher.group(1)), Optional.of(matcher.group(2)))
        : new TestAddress(Path.of(text), Optional.empty());
  }
}
