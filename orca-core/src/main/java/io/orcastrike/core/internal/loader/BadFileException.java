package io.orcastrike.core.internal.loader;

import io.orcastrike.spi.TestNotFoundException;
import java.io.IOException;
import java.nio.file.Path;

/** Thrown if a file of a test is unusable. */
final class BadFileException extends IOException {
  private static final long serialVersionUID = 1L;

  private final String file;
  private final String likelyCause;
  private final String remedy;

  BadFileException(String what, Path file, String likelyCause, String remedy) {
    super(what);
    this.file = file.toAbsolutePath().toString();
    this.likelyCause = likelyCause;
    this.remedy = remedy;
  }

  /** Returns the exception for a file that is truncated or not a jar. */
  static BadFileException noJar(Path file, IOException thrown) {
    BadFileException bad =
        new BadFileException(
            "not a valid jar file",
            file,
            "a truncated download or a different file type (%s)".formatted(thrown.getMessage()),
            "jar tf " + file);
    bad.initCause(thrown);
    return bad;
  }

  /** Returns the exception for a jar whose signatures do not match its content. */
  static BadFileException signature(Path file, SecurityException thrown) {
    BadFileException bad =
        new BadFileException(
            "invalid jar signature: " + thrown.getMessage(),
            file,
            "the jar was modified after signing, or contains signature files from other jars",
            "exclude META-INF/*.SF, *.RSA and *.DSA when merging jars");
    bad.initCause(thrown);
    return bad;
  }

  TestNotFoundException trouble() {
    return TestNotFoundException.of(String.valueOf(getMessage()), file, likelyCause, remedy, this);
  }
}
