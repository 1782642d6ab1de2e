package io.orcastrike.cli.command;

import io.orcastrike.cli.option.CommonOptions;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.source.OwnRepository;
import io.orcastrike.cli.source.ProjectTemplate;
import io.orcastrike.cli.source.ProjectTemplate.Protocol;
import io.orcastrike.cli.source.ProjectTemplate.Repository;
import io.orcastrike.cli.terminal.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code orca new}. */
@Command(
    name = "new",
    header = "Creates a Maven or Gradle project with a load test and its JUnit test.",
    customSynopsis = {
      "",
      "  orca new shop-load          creates the folder shop-load",
      "  orca run shop-load          runs its load test",
      "",
      "orca new NAME [--gradle] [--grpc] [--repository [ID=]URL]",
    })
public final class NewCommand implements Callable<Integer> {
  private final Console console;

  @Parameters(
      paramLabel = "NAME",
      description = "Project and folder name: lowercase letters, digits and hyphens.")
  private String name = "";

  @Option(names = "--gradle", description = "Build it with Gradle instead of Maven.")
  private boolean gradle;

  @Option(names = "--grpc", description = "Test over gRPC, with stubs from .proto files.")
  private boolean grpc;

  @Option(
      names = "--repository",
      paramLabel = "[ID=]URL",
      description =
          "Get Orca from this Maven repository, instead of copying its jars into the project.")
  private @Nullable String repository;

  @Mixin CommonOptions common = new CommonOptions(); // applied by Cli

  public NewCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws CliException {
    if (!name.matches("[a-z][a-z0-9]*(-[a-z0-9]+)*")) {
      throw CliException.of(
          "project name must consist of lowercase letters, digits and hyphens, was \"%s\""
              .formatted(name),
          "the command line",
          "a path, or uppercase letters",
          "orca new my-load");
    }
    Path folder = console.directory().resolve(name);
    if (Files.exists(folder)) {
      throw CliException.of(
          "%s already exists".formatted(name),
          folder.toAbsolutePath(),
          "it was created earlier",
          "orca new %s-2, or orca run %s".formatted(name, name));
    }
    Optional<Repository> remote = remoteRepository();
    Protocol protocol = grpc ? Protocol.GRPC : Protocol.HTTP;
    OwnRepository own = OwnRepository.ofThisProgram();
    StringBuilder made = new StringBuilder("created\n");
    try {
      for (Map.Entry<String, String> file :
          ProjectTemplate.files(name, own.version(), gradle, protocol, remote).entrySet()) {
        Path path = folder.resolve(file.getKey());
        Files.createDirectories(path.getParent());
        Files.writeString(path, file.getValue());
        if (file.getKey().equals(ProjectTemplate.WRAPPER)) {
          path.toFile().setExecutable(true, false); // some file systems have no such permission
        }
        made.append("  ").append(name).append('/').append(file.getKey()).append('\n');
      }
      if (remote.isPresent()) {
        made.append("which gets Orca from %s\n".formatted(remote.get().url()));
      } else {
        own.deployTo(folder.resolve(ProjectTemplate.REPOSITORY_FOLDER), Instant.now());
        made.append(
            "  %s/%s/ (Orca's jars; commit them too)\n"
                .formatted(name, ProjectTemplate.REPOSITORY_FOLDER));
      }
    } catch (IOException e) {
      throw CliException.of(
          "cannot create the project: " + e.getMessage(),
          folder.toAbsolutePath(),
          "no write permission for the folder",
          "ls -ld .");
    }
    console.print(made.toString());
    String build = gradle ? "gradle" : Path.of(".", ProjectTemplate.WRAPPER).toString();
    console.print(
        "\nnext\n  cd %s\n  %s test\n  orca check --once .\n  orca run .\n".formatted(name, build));
    return 0;
  }

  private Optional<Repository> remoteRepository() throws CliException {
    try {
      return Optional.ofNullable(repository).map(Repository::parse);
    } catch (IllegalArgumentException e) {
      throw CliException.of(
          String.valueOf(e.getMessage()),
          "--repository",
          "a typo, or a folder instead of a file: URL",
          "orca new %s --repository acme=https://repo.acme.example/maven".formatted(name));
    }
  }
}
