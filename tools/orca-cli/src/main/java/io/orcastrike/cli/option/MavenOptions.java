package io.orcastrike.cli.option;

import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.maven.MavenLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Options for resolving tests by Maven coordinates. */
public final class MavenOptions {
  @Option(
      names = "--repository",
      paramLabel = "ID=URL",
      converter = IdConverter.class,
      description =
          "Additional repository for tests: https, http or file; may be repeated. Credentials come"
              + " from settings.xml.")
  private Map<String, String> repositories = new LinkedHashMap<>();

  @Option(
      names = "--settings",
      paramLabel = "FILE",
      description = "Maven's settings; ~/.m2/settings.xml by default.")
  private @Nullable Path settings;

  @Option(
      names = "--local-repository",
      paramLabel = "DIR",
      description = "Folder for downloads; Maven's own by default.")
  private @Nullable Path localRepository;

  @Option(names = "--offline", description = "Use only the local repository.")
  private boolean offline;

  @Option(names = "--snapshots", description = "Also allow tests with a snapshot version.")
  private boolean snapshots;

  /** Returns a loader builder with these options and no group allowed yet. */
  public MavenLoader.Builder loader(Console console) throws CliException {
    MavenLoader.Builder builder =
        MavenLoader.builder()
            .offline(offline)
            .snapshots(snapshots)
            .progress(console.screen()::progress);
    try {
      for (Map.Entry<String, String> repository : repositories.entrySet()) {
        builder.repository(repository.getKey(), repository.getValue());
      }
    } catch (IllegalArgumentException e) {
      throw LoadOptions.invalidOption(
          "--repository: " + e.getMessage(), "--repository acme=https://repo.acme.com/maven/");
    }
    if (settings != null) {
      builder.settings(console.directory().resolve(settings));
    }
    if (localRepository != null) {
      builder.localRepository(console.directory().resolve(localRepository));
    }
    return builder;
  }

  /** Returns the options that also apply to a project's build, as arguments of {@code mvn}. */
  public List<String> buildArguments(Console console) {
    List<String> arguments = new ArrayList<>();
    if (settings != null) {
      arguments.add("--settings");
      arguments.add(console.directory().resolve(settings).toAbsolutePath().toString());
    }
    if (localRepository != null) {
      arguments.add(
          "-Dmaven.repo.local=" + console.directory().resolve(localRepository).toAbsolutePath());
    }
    if (offline) {
      arguments.add("--offline");
    }
    return arguments;
  }

  /** Returns the URLs of repositories, by id. */
  public Map<String, String> repositories() {
    return repositories;
  }

  /** Returns the options that also apply on another machine, as arguments. */
  public List<String> words() {
    return Flags.words(this, new MavenOptions(), "--settings", "--local-repository", "--offline");
  }

  /** Returns these options as flags. */
  public String flags() {
    return Flags.of(this, new MavenOptions());
  }

  /** Rejects a URL without an ID, which was split at an equals sign of its password or query. */
  static final class IdConverter implements ITypeConverter<String> {
    @Override
    public String convert(String id) {
      if (id.contains(":")) {
        throw new TypeConversionException("the ID is missing; write ID=URL");
      }
      return id;
    }
  }
}
