package io.orcastrike.core.internal.loader;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.security.CodeSigner;
import org.jspecify.annotations.Nullable;

/** A file in a class path entry. */
interface ClassPathResource {
  /** Returns the jar or folder that contains it. */
  ClassPathEntry classPathEntry();

  /** Returns its URL, valid as long as the jar or folder exists. */
  URL url();

  /** Opens a stream, valid while the class path entry is open. */
  InputStream open() throws IOException;

  /** Returns its signers, or null if unsigned. They are known only after it has been fully read. */
  default CodeSigner @Nullable [] signers() {
    return null;
  }

  /**
   * Reads a class file.
   *
   * @throws BadFileException if it does not match its signature
   */
  default byte[] classBytes() throws IOException {
    try (InputStream in = open()) {
      return in.readAllBytes();
    } catch (SecurityException e) {
      throw BadFileException.signature(classPathEntry().path(), e);
    }
  }
}
