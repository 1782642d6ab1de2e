package io.orcastrike.cli.source;

import io.orcastrike.cli.process.CliException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;
import java.util.stream.Stream;

/** Orca's own libraries as a Maven repository, which comes with this program. */
public record OwnRepository(Path folder) {
  private static final DateTimeFormatter TIMESTAMP =
      DateTimeFormatter.ofPattern("yyyyMMdd.HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Returns the one beside this program's jars; a build folder has none. */
  public static OwnRepository ofThisProgram() {
    return new OwnRepository(ClassLocation.of(OwnRepository.class).resolveSibling("repository"));
  }

  /** Returns the libraries' version. */
  public String version() throws CliException {
    try (DirectoryStream<Path> versions =
        Files.newDirectoryStream(folder.resolve("io/orcastrike/orca-api"), Files::isDirectory)) {
      return versions.iterator().next().getFileName().toString();
    } catch (IOException _) {
      throw CliException.of(
          "Orca's libraries were not found",
          folder,
          "Orca was started from a build folder, or its installation is incomplete",
          "<checkout>/orca new NAME");
    }
  }

  /**
   * Writes the jars and their metadata to a folder as {@code mvn deploy} would, ready to be
   * committed.
   *
   * @param now the timestamp for snapshots. Without one, Maven would keep using whichever build of
   *     Orca it had cached first.
   */
  public void deployTo(Path target, Instant now) throws IOException {
    String timestamp = TIMESTAMP.format(now);
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(OwnRepository::isArtifact).toList()) {
        Path path = folder.relativize(file);
        String version = path.getName(path.getNameCount() - 2).toString();
        String artifact = path.getName(path.getNameCount() - 3).toString();
        Path copy = target.resolve(path);
        if (version.endsWith("-SNAPSHOT")) {
          String metadata = metadata(artifact, version, timestamp);
          write(
              copy.resolveSibling("maven-metadata.xml"), metadata.getBytes(StandardCharsets.UTF_8));
          copy =
              copy.resolveSibling(
                  file.getFileName().toString().replace("SNAPSHOT", timestamp + "-1"));
        }
        write(copy, Files.readAllBytes(file));
      }
    }
    Files.writeString(
        target.resolve(".gitignore"), "# Commit the jars, even if other rules ignore them.\n!*\n");
    Files.writeString(
        target.resolve(".gitattributes"),
        "# Converting line ends would break the checksums.\n* -text\n");
  }

  private static String metadata(String artifact, String version, String timestamp) {
    return """
    <metadata>
      <groupId>io.orcastrike</groupId>
      <artifactId>%s</artifactId>
      <version>%s</version>
      <versioning>
        <snapshot>
          <timestamp>%s</timestamp>
          <buildNumber>1</buildNumber>
        </snapshot>
        <lastUpdated>%s</lastUpdated>
      </versioning>
    </metadata>
    """
        .formatted(artifact, version, timestamp, timestamp.replace(".", ""));
  }

  private static boolean isArtifact(Path file) {
    return Stream.of(".jar", ".pom", ".module").anyMatch(file.toString()::endsWith);
  }

  private static void write(Path file, byte[] content) throws IOException {
    Files.createDirectories(file.getParent());
    Files.write(file, content);
    try {
      byte[] checksum = MessageDigest.getInstance("SHA-1").digest(content);
      Files.writeString(
          file.resolveSibling(file.getFileName() + ".sha1"), HexFormat.of().formatHex(checksum));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-1", e);
    }
  }
}
