package io.orcastrike.cli.source;

import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.report.internal.file.BuildRoot;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A folder with a pom, compiled by Maven when something in it has changed. */
class MavenModule extends TestProject {
  private static final String FINGERPRINT_FILE = "target/orca/fingerprint";

  private final List<String> options;

  MavenModule(Console console, Path folder, List<String> options) {
    super(console, folder);
    this.options = options;
  }

  @Override
  public List<Path> classPath() throws CliException, InterruptedException {
    try {
      List<Path> roots = roots();
      List<Path> known = knownClassPath();
      if (known.isEmpty() || !isFresh(roots, known)) {
        new MavenProcess(console, this::trusts).compile(roots, folder, options);
        known = knownClassPath();
        Files.writeString(folder.resolve(FINGERPRINT_FILE), fingerprint(roots, known));
      }
      if (!Files.isDirectory(classes())) {
        throw CliException.of(
            "this module has no classes",
            folder,
            "its sources are not in src/main/java, or it is an aggregator module",
            "orca run <the module with the test>");
      }
      return known;
    } catch (IOException | UncheckedIOException e) {
      throw CliException.of(
          "cannot read the module: " + e.getMessage(),
          folder,
          "insufficient permissions",
          "ls -l " + folder);
    }
  }

  private List<Path> knownClassPath() throws IOException {
    Path file = folder.resolve(MavenProcess.CLASS_PATH_FILE);
    if (!Files.exists(file)) {
      return List.of();
    }
    Set<Path> entries = new LinkedHashSet<>(List.of(classes()));
    for (Path entry : read(file)) {
      if (!isOfModule(entry) || Files.exists(entry)) { // a module need not have classes
        entries.add(entry);
      }
    }
    return List.copyOf(entries);
  }

  private static List<Path> read(Path classPathFile) throws IOException {
    List<Path> entries = new ArrayList<>();
    for (String entry : Files.readString(classPathFile).strip().split(File.pathSeparator, -1)) {
      if (!entry.isEmpty()) {
        entries.add(Path.of(entry));
      }
    }
    return entries;
  }

  private boolean isFresh(List<Path> roots, List<Path> classPath) throws IOException {
    Path file = folder.resolve(FINGERPRINT_FILE);
    return Files.exists(file)
        && classPath.stream().allMatch(Files::exists)
        && Files.readString(file).equals(fingerprint(roots, classPath));
  }

  /**
   * Names, sizes and times of all that the classes are made from, Orca itself included; and Maven's
   * options.
   */
  private String fingerprint(List<Path> roots, List<Path> classPath) throws IOException {
    List<Path> files = new ArrayList<>();
    for (Path above = folder; above != null; above = above.getParent()) {
      files.add(above.resolve("pom.xml")); // a parent may be several folders up
    }
    for (Path entry : classPath) {
      if (isOfModule(entry)) {
        Path module = entry.resolve("../..").normalize();
        files.add(module.resolve("pom.xml"));
        files.addAll(filesBelow(module.resolve("src/main")));
      }
    }
    for (Path root : roots) {
      files.addAll(filesBelow(root.resolve(ProjectTemplate.REPOSITORY_FOLDER)));
    }
    StringBuilder text = new StringBuilder();
    for (Path file : files) {
      if (Files.exists(file)) {
        long time = Files.getLastModifiedTime(file).toMillis();
        text.append("%s %s %s\n".formatted(file, Files.size(file), time));
      }
    }
    return text.toString() + options;
  }

  /** Returns all files below a folder, if there is one. */
  private static List<Path> filesBelow(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }

  /** The folders of the builds that list this module, from the topmost down to its own. */
  private List<Path> roots() {
    List<Path> roots = new ArrayList<>(List.of(folder));
    for (Path above = folder.getParent(); above != null; above = above.getParent()) {
      Path pom = above.resolve("pom.xml");
      if (Files.exists(pom) && trusts(pom) && BuildRoot.lists(pom, roots.getFirst())) {
        roots.addFirst(above);
      }
    }
    return roots;
  }

  private static boolean isOfModule(Path entry) {
    return entry.endsWith(Path.of("target", "classes"));
  }

  private Path classes() {
    return folder.resolve("target/classes");
  }
}
