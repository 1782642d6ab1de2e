package io.orcastrike.plugin;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.execution.MavenExecutionRequest;
import org.apache.maven.execution.MavenSession;

/**
 * The commands that the answer of a run offers: the goals of this plugin, with what the user gave
 * to this build. The command line appends Orca's settings.
 *
 * @param program such as {@code mvn}
 * @param selection the options that select the project, its modules and its settings
 * @param properties those that the user has set with {@code -D}
 */
record MavenCommands(String program, List<String> selection, Map<String, String> properties) {
  private static final boolean IS_WINDOWS = File.separatorChar == '\\';

  /** The properties that the POM of {@code orca new} reads. */
  private static final List<String> OF_POM = List.of("orca.version", "repository");

  static MavenCommands of(MavenSession session) {
    MavenExecutionRequest request = session.getRequest();
    List<String> selection = new ArrayList<>();
    File pom = request.getPom();
    if (pom != null && !pom.equals(new File("pom.xml").getAbsoluteFile())) {
      selection.addAll(List.of("-f", pom.getPath()));
    }
    File settings = request.getUserSettingsFile();
    if (settings != null && !settings.toPath().endsWith(Path.of(".m2", "settings.xml"))) {
      selection.addAll(List.of("-s", settings.getPath()));
    }
    if (request.isOffline()) {
      selection.add("-o");
    }
    if (!request.getSelectedProjects().isEmpty()) {
      selection.addAll(List.of("-pl", String.join(",", request.getSelectedProjects())));
    }
    if (MavenExecutionRequest.REACTOR_MAKE_UPSTREAM.equals(request.getMakeBehavior())) {
      selection.add("-am");
    }
    request.getActiveProfiles().stream()
        .filter(profile -> !session.getSettings().getActiveProfiles().contains(profile))
        .forEach(profile -> selection.add("-P" + profile));
    Map<String, String> properties = new TreeMap<>();
    session.getUserProperties().forEach((key, value) -> properties.put("" + key, "" + value));
    boolean isWrapper = System.getProperty("maven.home", "").contains("wrapper");
    return new MavenCommands(
        isWrapper ? "." + File.separator + "mvnw" : "mvn", selection, properties);
  }

  /** Returns the command that runs a goal on the same project. */
  String command(String goal) {
    return Stream.concat(
            selection.stream(),
            OF_POM.stream()
                .filter(properties::containsKey)
                .map(name -> "-D" + name + "=" + properties.get(name)))
        .map(word -> " " + quote(word))
        .collect(Collectors.joining("", program + " orca:" + goal, ""));
  }

  private static String quote(String word) {
    if (IS_WINDOWS) { // PowerShell splits a word such as -Dorca.test at its dot
      return '"' + word.replace("\"", "\"\"") + '"';
    }
    return word.matches("[\\w@%+=:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
