package io.orcastrike.junit;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Gives each run in a JVM a unique folder, which stays the same across builds. */
final class ReportFolders {
  private final Map<Path, Integer> taken = new ConcurrentHashMap<>();

  /** Returns the folder of a method's next run: the first is named like the method. */
  Path next(Path reports, String type, String method) {
    Path folder = reports.resolve(fileName(type)).resolve(fileName(method));
    int number = taken.merge(folder, 1, Integer::sum);
    return number == 1 ? folder : folder.resolveSibling(folder.getFileName() + "-" + number);
  }

  /**
   * Replaces spaces and other special characters that other JVM languages allow in method names.
   */
  private static String fileName(String name) {
    return name.replaceAll("[^\\p{L}\\p{N}._$-]", "_");
  }
}
