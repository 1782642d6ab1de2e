package io.orcastrike.plugin;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.execution.MavenExecutionRequest;
import org.apache.maven.execution.MavenSession;

/**
 * The commands that the answer of a run offers: the goals of this plugin, with what the user gave
 * to this build. A value that could hold a secret is masked as a whole.
 *
 * @param program such as {@code mvn}
 * @param selection the options that select the project, its modules and its settings
 * @param properties those that the user has set with {@code -D}
 */
record MavenCommands(String program, List<String> selection, Map<String, String> properties) {
  private static final boolean IS_WINDOWS = File.separatorChar == '\\';

  /** What an answer appends itself, and what must be given only once. */
  private static final Set<String> NOT_REPEATED =
      Set.of("orca.scale", "orca.seed", "orca.baselineAccept");

  /** The properties whose free text could hold a password or a token. */
  private static final Set<String> UNSAFE = Set.of("orca.args", "orca.jvmArgs", "orca.sink");

  private static final Pattern PLAIN_SERVER = Pattern.compile("\\w+://[\\w.:-]+");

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

  /** Returns the command that starts the same run, without its scale and its seed. */
  String run(String goal) {
    return command(goal, MavenCommands::isOfRun);
  }

  /** Like {@link #run}, but without the properties of a baseline. */
  String runWithoutBaseline(String goal) {
    return command(goal, name -> isOfRun(name) && !name.startsWith("orca.baseline"));
  }

  private static boolean isOfRun(String name) {
    // A project of orca new is deployed to the repository that this property names.
    return name.equals("repository") || (name.startsWith("orca.") && !NOT_REPEATED.contains(name));
  }

  /** Returns the command that checks the same test. */
  String check() {
    return command("check", name -> name.matches("orca\\.(test|only|jvmArgs|param\\..*)"));
  }

  private String command(String goal, Predicate<String> isRepeated) {
    List<String> names = properties.keySet().stream().filter(isRepeated).toList();

    return Stream.concat(
            selection.stream(),
            names.stream()
                .map(
                    name ->
                        "-D" + name + "=" + (mayHoldSecret(name) ? "***" : properties.get(name))))
        .map(word -> " " + quote(word))
        .collect(Collectors.joining("", program + " orca:" + goal, ""));
  }

  private boolean mayHoldSecret(String name) {
    return UNSAFE.contains(name)
        || (name.equals("orca.on")
            && !PLAIN_SERVER.matcher(properties.getOrDefault(name, "")).matches());
  }

  private static String quote(String word) {
    if (IS_WINDOWS) { // PowerShell splits a word such as -Dorca.test at its dot
      return '"' + word.replace("\"", "\"\"") + '"';
    }
    return word.matches("[\\w@%+=:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
