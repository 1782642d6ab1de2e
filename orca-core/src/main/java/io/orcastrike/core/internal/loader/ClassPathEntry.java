package io.orcastrike.core.internal.loader;

import java.io.Closeable;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * An open jar or folder on a test's class path.
 *
 * <p>Safe for use by many threads.
 */
sealed interface ClassPathEntry extends Closeable permits JarClassPathEntry, FolderClassPathEntry {

  /** Opens a jar, or a folder with all its files as they are now. */
  static ClassPathEntry open(Path jarOrFolder) throws IOException {
    return Files.isDirectory(jarOrFolder)
        ? FolderClassPathEntry.of(jarOrFolder)
        : JarClassPathEntry.open(jarOrFolder);
  }

  Path path();

  /** Returns the code source location of its classes. */
  URL location();

  /** Passes each file's slash-separated name to the action. */
  void forEachName(Consumer<String> action);

  /** Returns a file or folder, or null if it does not exist. */
  @Nullable ClassPathResource find(String name) throws IOException;

  /** Returns the manifest, or null if there is none. */
  @Nullable Manifest manifest() throws IOException;
}
