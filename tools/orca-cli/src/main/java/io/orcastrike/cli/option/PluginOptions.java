package io.orcastrike.cli.option;

import io.orcastrike.api.internal.ErrorMessage;
import io.orcastrike.cli.process.ClassPathFile;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.internal.plugin.Plugins;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.PluginSettings;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** The option that names plug-ins. */
public final class PluginOptions {
  @Option(
      names = "--plugins",
      paramLabel = "PATH",
      description =
          "Jars, or folders of jars, with more sinks and transports and their libraries; separated"
              + " as in a class path. May be repeated.")
  private List<String> paths = new ArrayList<>();

  private @Nullable Plugins loaded;

  boolean isSet() {
    return !paths.isEmpty();
  }

  /** Returns the plug-ins, which stay open until the process ends. */
  Plugins load(Console console) throws CliException, InterruptedException {
    try {
      if (loaded == null) {
        loaded = Plugins.load(files(console));
      }
      return loaded;
    } catch (IOException e) {
      throw new CliException(
          Verdict.USAGE,
          ErrorMessage.of(
              String.valueOf(e.getMessage()),
              "--plugins " + String.join(File.pathSeparator, paths),
              "a wrong path, or an incomplete or broken plug-in",
              "-v for the full stack trace; see docs/guides/plug-ins.md"),
          e);
    }
  }

  private List<Path> files(Console console) throws CliException {
    List<Path> files = new ArrayList<>();
    for (String entry : String.join(File.pathSeparator, paths).split(File.pathSeparator, -1)) {
      Path file = console.directory().resolve(entry);
      if (ClassPathFile.isOne(file)) {
        files.addAll(ClassPathFile.read(file));
      } else if (!entry.isEmpty()) { // which is not the working directory, as it is for java
        files.add(file);
      }
    }
    return files;
  }

  /** Returns the settings for a provider: the given options, and the environment. */
  static PluginSettings settings(Console console, Object options) {
    PluginSettings settings =
        PluginSettings.of(console.environment()).withDirectory(console.directory());
    for (OptionSpec option : CommandSpec.forAnnotatedObject(options).options()) {
      Object value = option.getValue();
      if (value != null && !option.isMultiValue()) {
        settings = settings.with(Configuration.key(option), value.toString(), option.longestName());
      }
    }
    return settings;
  }

  /** Returns this option as flags. */
  String flags() {
    return Flags.of(this, new PluginOptions());
  }
}
