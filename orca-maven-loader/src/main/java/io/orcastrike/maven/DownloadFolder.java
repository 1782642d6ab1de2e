package io.orcastrike.maven;

import io.orcastrike.spi.TestNotFoundException;
import io.orcastrike.spi.TestNotFoundException.Setting;
import java.nio.file.FileSystemException;
import java.nio.file.Path;

/**
 * Maven's local repository. It is not checked in advance, since one that is read-only serves as
 * long as it has every file.
 *
 * @param path absolute
 */
record DownloadFolder(Path path) {
  /**
   * Tells whether the file system rejected this folder, a file in it, or a parent that it needs.
   */
  boolean caused(Throwable thrown) {
    for (Throwable each = thrown; each != null; each = each.getCause()) {
      if (each instanceof FileSystemException rejected && rejected.getFile() != null) {
        Path file = Path.of(rejected.getFile()).toAbsolutePath();
        return file.startsWith(path) || path.startsWith(file);
      }
    }
    return false;
  }

  TestNotFoundException unwritable() {
    return TestNotFoundException.of(
            "cannot write to the local Maven repository, which keeps downloads",
            path,
            "the folder cannot be created, is read-only, or belongs to another user",
            "another folder, as the loader's local repository or <localRepository> in settings.xml")
        .withSetting(Setting.LOCAL_REPOSITORY);
  }
}
