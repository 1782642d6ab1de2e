package io.orcastrike.cli.doctor;

import io.orcastrike.core.transport.SigningKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Set;

/**
 * Checks that a signing key is readable, and a private key only by its owner.
 *
 * @param secret whether it is a private key
 */
record FilePermissionChecks(Path file, boolean secret) implements Check {
  private static final Set<PosixFilePermission> OPEN =
      Set.of(PosixFilePermission.OTHERS_READ, PosixFilePermission.GROUP_READ);

  @Override
  public List<CheckOutcome> run() {
    String check = secret ? "signing key" : "trusted key";
    try {
      String kind =
          (secret ? SigningKeys.readPrivate(file) : SigningKeys.readPublic(file)).getAlgorithm()
              + " in "
              + file;
      return List.of(
          secret && isOpen()
              ? CheckOutcome.warning(
                  check,
                  kind + " is readable by other users",
                  "chmod 600 " + file + ", or generate a new key pair")
              : CheckOutcome.ok(check, kind));
    } catch (IOException e) {
      return List.of(
          CheckOutcome.trouble(
              check, String.valueOf(e.getMessage()), "generate a key pair with orca keys leader"));
    }
  }

  private boolean isOpen() throws IOException {
    try {
      return Files.getPosixFilePermissions(file).stream().anyMatch(OPEN::contains);
    } catch (UnsupportedOperationException _) {
      return false; // not a POSIX file system
    }
  }

  /** Checks that a drone's test location is not world-writable. */
  record PolicyCheck(Path allowed) implements Check {

    @Override
    public List<CheckOutcome> run() {
      try {
        return List.of(
            Files.getPosixFilePermissions(allowed).contains(PosixFilePermission.OTHERS_WRITE)
                ? CheckOutcome.warning(
                    "allowed tests",
                    allowed + " is world-writable",
                    "anyone could make the drone run their code: chmod o-w " + allowed)
                : CheckOutcome.ok("allowed tests", allowed.toString()));
      } catch (UnsupportedOperationException _) {
        return List.of(CheckOutcome.ok("allowed tests", allowed.toString()));
      } catch (IOException _) {
        return List.of(
            CheckOutcome.trouble(
                "allowed tests", allowed + " is not accessible", "ls -ld " + allowed));
      }
    }
  }
}
