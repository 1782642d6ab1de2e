package io.orcastrike.plugin;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.maven.execution.MavenExecutionRequest;
import org.apache.maven.execution.MavenSession;

/**
 * The commands that the answer of a run offers: the goals of this plugin, with what the user gave
 * to this build. The command line masks the passwords in URLs, and the secrets of the test.
 *
 * @param program such as {@code mvn}
 * @param selection the options that select modules and profiles
 * @param properties those that the user has set with {@code -D}
 */
record MavenCommands(String program, List<String> selection, Map<String, String> properties) {
  private static final boolean IS_WINDOWS = File.separatorChar == '\\';

  /** What an answer appends itself, what must be given only once, and what may be a token. */
  private static final Set<String> NOT_REPEATED =
      Set.of("orca.scale", "orca.seed", "orca.baselineAccept", "orca.sink");

  private static final Pattern NOT_REPEATED_ARGUMENT =
      Pattern.compile("--(scale|seed|sink)[= ]+\\S+ *|--baseline-accept\\S* *");

  /** The query of a URL, or the value of an option such as a key store's password. */
  private static final Pattern SECRET =
      Pattern.compile("(?i)(\\?|(?:password|secret|token|key)=)[^\\s'\"]+");

  static MavenCommands of(MavenSession session) {
    MavenExecutionRequest request = session.getRequest();
    List<String> selection = new ArrayList<>();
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
    // A project of orca new is deployed to the repository that this property names.
    return command(
        goal,
        name ->
            name.equals("repository")
                || (name.startsWith("orca.") && !NOT_REPEATED.contains(name)));
  }

  /** Returns the command that checks the same test. */
  String check() {
    return command("check", name -> name.matches("orca\\.(test|only|jvmArgs|param\\..*)"));
  }

  private String command(String goal, Predicate<String> isRepeated) {
    StringBuilder command = new StringBuilder(program).append(" orca:").append(goal);
    selection.forEach(word -> command.append(' ').append(quote(word)));
    properties.forEach(
        (name, value) -> {
          if (isRepeated.test(name)) {
            command.append(' ').append(quote("-D" + name + "=" + shown(name, value)));
          }
        });
    return command.toString();
  }

  private static String shown(String name, String value) {
    if (!name.equals("orca.args") && !name.equals("orca.jvmArgs")) {
      return value;
    }
    String repeated = NOT_REPEATED_ARGUMENT.matcher(value).replaceAll("").strip();
    return SECRET.matcher(repeated).replaceAll("$1***");
  }

  private static String quote(String word) {
    if (IS_WINDOWS) { // PowerShell splits a word such as -Dorca.test at its dot
      return '"' + word.replace("\"", "\"\"") + '"';
    }
    return word.matches("[\\w@%+=:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
