package io.orcastrike.maven;

import io.orcastrike.api.internal.Sha256;
import io.orcastrike.result.LockedFile;
import io.orcastrike.spi.TestNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import org.eclipse.aether.artifact.Artifact;

/**
 * A jar in the local repository, with its current digest. The resolver checks only that a cached
 * file exists, so its integrity is checked here.
 */
record LocalArtifact(Path path, LockedFile locked) {
  /** The maximum size of a zip's end record, including its comment. */
  private static final int MAX_END_BYTES = 22 + 65_535;

  /**
   * Reads a file.
   *
   * @throws TestNotFoundException if it is not a jar, or does not match its checksum file
   */
  static LocalArtifact of(Artifact artifact) throws TestNotFoundException {
    Path path = artifact.getPath();
    try {
      requireIntact(path);
      MessageDigest sha1 = MessageDigest.getInstance("SHA-1");
      MessageDigest sha256 = Sha256.digest();
      try (InputStream in = new DigestInputStream(Files.newInputStream(path), sha1)) {
        in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), sha256));
      }
      String actual = HexFormat.of().formatHex(sha1.digest());
      Optional<String> expected = storedChecksum(path);
      if (expected.isPresent() && !expected.get().equalsIgnoreCase(actual)) {
        throw damaged(path, "its SHA-1 is %s, not %s".formatted(actual, expected.get()));
      }
      // Without a snapshot's timestamp: mvn deploy also installs the same jar locally, without one.
      String name = name(artifact.setVersion(artifact.getBaseVersion()));
      return new LocalArtifact(
          path, new LockedFile(name, HexFormat.of().formatHex(sha256.digest())));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-1 is not available", e);
    } catch (IOException e) {
      throw damaged(path, String.valueOf(e.getMessage()));
    }
  }

  /** Returns Maven's name: group:artifact[:extension[:classifier]]:version. */
  static String name(Artifact artifact) {
    String classifier = artifact.getClassifier();
    boolean plain = classifier.isEmpty() && artifact.getExtension().equals("jar");
    return "%s:%s%s%s:%s"
        .formatted(
            artifact.getGroupId(),
            artifact.getArtifactId(),
            plain ? "" : ":" + artifact.getExtension(),
            classifier.isEmpty() ? "" : ":" + classifier,
            artifact.getVersion());
  }

  /** Checks the zip signatures at the start and end of a jar, but not its content. */
  private static void requireIntact(Path path) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
      byte[] end = new byte[(int) Math.min(file.length(), MAX_END_BYTES)];
      file.seek(file.length() - end.length);
      file.readFully(end);
      byte[] begin = new byte[Math.min(end.length, 2)];
      file.seek(0);
      file.readFully(begin);
      if (!text(begin).equals("PK") || !text(end).contains("PK\005\006")) {
        throw new IOException("invalid or truncated jar");
      }
    }
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  /** Returns the checksum downloaded with the file; empty if it was installed locally. */
  private static Optional<String> storedChecksum(Path path) throws IOException {
    Path file = path.resolveSibling(path.getFileName() + ".sha1");
    if (!Files.isRegularFile(file) || Files.size(file) > 1_000) {
      return Optional.empty();
    }
    String first = Files.readString(file, StandardCharsets.ISO_8859_1).strip();
    return Optional.of(first.split("\\s", 2)[0]).filter(hex -> hex.matches("[0-9a-fA-F]{40}"));
  }

  private static TestNotFoundException damaged(Path path, String reason) {
    return TestNotFoundException.of(
        "corrupt file in the local repository: " + reason,
        path.toAbsolutePath(),
        "an incomplete download, or the file was modified",
        "rm -r " + path.toAbsolutePath().getParent());
  }
}
