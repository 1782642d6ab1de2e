package io.orcastrike.cli.command;

import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.transport.SigningKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code orca keys}. */
@Command(
    name = "keys",
    header = "Generates a key pair that authenticates a leader to drones.",
    customSynopsis = {
      "",
      "  orca keys leader                                      writes leader.key and leader.pub",
      "  orca lead /tests/shop.jar --on … --sign-with leader.key",
      "  orca drone --on … --allow /tests --trust leader.pub",
      "",
      "orca keys NAME",
    })
public final class KeysCommand implements Callable<Integer> {
  private final Console console;

  @Parameters(paramLabel = "NAME", description = "The file name, without extension.")
  private String name = "";

  public KeysCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws CliException {
    Path secret = console.directory().resolve(name + ".key");
    Path open = console.directory().resolve(name + ".pub");
    KeyPair pair = SigningKeys.generate();
    try {
      createPrivate(secret);
      Files.writeString(secret, SigningKeys.pem(pair.getPrivate()));
      Files.writeString(open, SigningKeys.pem(pair.getPublic()), StandardOpenOption.CREATE_NEW);
    } catch (IOException e) {
      throw CliException.of(
          "cannot write the keys: " + e,
          secret.toAbsolutePath(),
          "the files already exist, or the folder is not writable",
          "another name");
    }
    console.print("%s (keep it secret), %s (give it to drones)%n".formatted(secret, open));
    return 0;
  }

  /** Without POSIX permissions, as on Windows, the file inherits those of its folder. */
  private static void createPrivate(Path file) throws IOException {
    if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Files.createFile(
          file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    } else {
      Files.createFile(file);
    }
  }
}
