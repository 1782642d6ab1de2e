import com.google.googlejavaformat.java.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Checks, or with {@code apply} mends, the format of all Java sources below the current directory.
 * The formatter parses with the compiler of the JVM it runs in, so it needs one that knows the
 * language of the sources, which the JVM of mvn may not.
 */
final class Format {
  private static final Pattern SOURCE = Pattern.compile("(.*/)?src/[^/]+/java/.*\\.java|\\.ci/.*");

  public static void main(String[] args) throws IOException {
    String mode = args[0];
    List<String> arguments = new ArrayList<>();
    switch (mode) {
      case "check" -> arguments.addAll(List.of("--dry-run", "--set-exit-if-changed"));
      case "apply" -> arguments.add("--replace");
      case "skip" -> System.exit(0);
      default -> throw new IllegalArgumentException("format is check, apply or skip, was " + mode);
    }
    arguments.addAll(sources(Path.of("")));
    if (mode.equals("check")) {
      Runtime.getRuntime().addShutdownHook(new Thread(Format::hint));
    }
    Main.main(arguments.toArray(String[]::new));
  }

  /** Does not look into what is built, where files may come and go meanwhile. */
  private static List<String> sources(Path folder) throws IOException {
    List<String> sources = new ArrayList<>();
    try (var files = Files.list(folder)) {
      for (Path file : files.sorted().toList()) {
        String name = file.toString().replace('\\', '/');
        if (Files.isDirectory(file) && !file.endsWith("target")) {
          sources.addAll(sources(file));
        } else if (name.endsWith(".java") && SOURCE.matcher(name).matches()) {
          sources.add(name);
        }
      }
    }
    return sources;
  }

  private static void hint() {
    System.out.println(
        "To mend the format of the files named here: mvn -N verify -Pchecks -Dformat=apply");
  }
}
