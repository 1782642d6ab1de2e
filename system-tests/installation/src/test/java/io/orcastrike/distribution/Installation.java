package io.orcastrike.distribution;

import io.orcastrike.fixtures.Checkout;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** An installation of this build, with a JVM of its own, created once and shared by all tests. */
final class Installation {
  private static final Path ROOT = Checkout.root();
  private static final Path HOME = Path.of("target", "orca").toAbsolutePath();

  /** Written last, since a training that was killed may leave an incomplete archive. */
  private static final Path DONE = HOME.resolve(".done");

  /** Linking and training take over a minute alone, and here share the machine with other tests. */
  private static final long MAX_MINUTES = 8;

  private Installation() {}

  /** Returns its folder. Other JVMs that test wait until it is made. */
  static synchronized Path home() throws IOException, InterruptedException {
    Path lock = Path.of("target", "orca.lock");
    try (FileChannel file =
            FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock _ = file.lock()) {
      return made();
    }
  }

  private static Path made() throws IOException, InterruptedException {
    if (!isCurrent()) {
      Result made = Programs.run(List.of("rm", "-rf", HOME.toString()));
      if (made.exitCode() == 0) {
        // As everybody gets it: its archive is of the JVM's own settings.
        made =
            Programs.run(
                List.of(
                    "env",
                    "--unset=ORCA_JAVA_OPTS",
                    ROOT + "/distribution/dist",
                    "--jre",
                    HOME.toString()),
                MAX_MINUTES);
      }
      if (made.exitCode() != 0) {
        throw new IOException("there is no installation: " + made.output());
      }
      Files.createFile(DONE);
    }
    return HOME;
  }

  /** Tells whether it was completed, and is of this build. */
  private static boolean isCurrent() throws IOException {
    Path lib = HOME.resolve("lib");
    return Files.exists(DONE)
        && isSame(ROOT.resolve("orca"), HOME.resolve("orca"))
        && isSame(jar(ROOT.resolve("distribution/target/lib"), "orca-cli"), jar(lib, "orca-cli"));
  }

  private static Path jar(Path lib, String name) throws IOException {
    try (DirectoryStream<Path> jars = Files.newDirectoryStream(lib, name + "-*.jar")) {
      return jars.iterator().next();
    }
  }

  /** What is copied keeps its time. */
  private static boolean isSame(Path original, Path copy) throws IOException {
    return Files.getLastModifiedTime(original).equals(Files.getLastModifiedTime(copy));
  }

  /** Returns a jar in it. */
  static Path library(String name) throws IOException, InterruptedException {
    return jar(home().resolve("lib"), name);
  }

  /** Returns the launcher in it. */
  static String launcher() throws IOException, InterruptedException {
    return home().resolve("orca").toString();
  }
}
