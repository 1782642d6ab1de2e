package io.orcastrike.report.internal.history;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.orcastrike.core.internal.folder.ForeignFileException;
import io.orcastrike.report.internal.file.BuildRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A folder of a baseline. The user may name the baseline through a link. Inside it no link is
 * followed, since another user could have planted it to have files read, written or deleted.
 *
 * @param named the folder that the user named
 * @param path that folder, or one inside it
 */
public record BaselinePath(Path named, Path path) {
  static final String HISTORY = "history";

  /** Returns the folder that the user named. */
  public static BaselinePath of(Path named) {
    return new BaselinePath(named, named);
  }

  /** Returns the folder of a module's runs; see {@code Baseline.ofModule}. */
  public BaselinePath ofModule(Path directory) {
    Path module = directory.toAbsolutePath().normalize();
    Path root = BuildRoot.of(module);
    Path fromModule = module.resolve(named);
    boolean isInModule = fromModule.normalize().startsWith(module);
    if (root.equals(module) || (isInModule && (named.isAbsolute() || Files.exists(fromModule)))) {
      return of(fromModule);
    }
    Path shared = isInModule ? root.resolve(named) : fromModule;
    Path own = shared.resolve("modules").resolve(root.relativize(module));
    boolean isInUse = !Files.exists(own) && Files.exists(fromModule.resolve(HISTORY));
    return isInUse ? of(fromModule) : new BaselinePath(shared, own);
  }

  BaselinePath resolve(String subfolder) {
    return new BaselinePath(named, path.resolve(subfolder));
  }

  /**
   * Returns the path of a file in this folder.
   *
   * @throws ForeignFileException if a link or a file is in the place of a folder on the way
   */
  public Path file(String name) throws IOException {
    return checked().resolve(name);
  }

  /** Returns the entries whose names end in a certain way, sorted. A missing folder has none. */
  public List<Path> list(String ending) throws IOException {
    try (Stream<Path> files = Files.list(checked())) {
      return files.filter(file -> file.toString().endsWith(ending)).sorted().toList();
    } catch (NoSuchFileException _) {
      return List.of();
    }
  }

  /** Tells whether a link, a folder or a device is in the place of a file. */
  public static boolean isIrregular(Path file) {
    return !Files.isRegularFile(file, NOFOLLOW_LINKS) && Files.exists(file, NOFOLLOW_LINKS);
  }

  private Path checked() throws ForeignFileException {
    for (Path each = path; each != null && !each.equals(named); each = each.getParent()) {
      if (!Files.isDirectory(each, NOFOLLOW_LINKS) && Files.exists(each, NOFOLLOW_LINKS)) {
        throw new ForeignFileException(each);
      }
    }
    return path;
  }
}
