package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.LoadTest;
import io.orcastrike.fixtures.OutputOnFailure;
import io.orcastrike.spi.SinkProvider;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Commands with a sink from a jar. The samples test real ones, and a transport. */
@Timeout(60)
@ExtendWith(OutputOnFailure.class)
class PluginCommandsTest {
  /** A library of the plug-in, with the name of a class that Orca has too. */
  private static final String LIBRARY =
      """
      package picocli;
      public class CommandLine { public static String own() { return "own library"; } }
      """;

  private static final String PROVIDER =
      """
      package acme;
      import io.orcastrike.result.RunReport;
      import io.orcastrike.spi.*;
      import java.nio.file.*;
      public class Notes implements SinkProvider {
        public java.util.Set<String> schemes() { return java.util.Set.of("notes"); }
        public ResultSink create(String address, PluginSettings settings) {
          String library = picocli.CommandLine.own();
          return new ResultSink() {
            public String name() { return "notes"; }
            public void ended(RunReport report) throws Exception {
              Path file = Path.of(settings.text("notes-file")
                  .orElseThrow(() -> new java.io.IOException("403 for " + address)));
              String context = Thread.currentThread().getContextClassLoader().getName();
              Files.writeString(file, report.info().runId() + ", " + library + ", " + context);
            }
          };
        }
      }
      """;

  private static final String SECRET = "T0KEN";
  private static final String ADDRESS = "notes:https://notes.example/hooks/" + SECRET;

  @TempDir static Path folder;
  @TempDir Path out;
  private TestConsole console;

  @BeforeAll
  static void buildJars() throws Exception {
    Path classes = folder.resolve("classes");
    tool(
        "javac",
        "-proc:none",
        "-d",
        classes,
        "-cp",
        location(LoadTest.class) + File.pathSeparator + location(SinkProvider.class),
        Files.writeString(folder.resolve("CommandLine.java"), LIBRARY),
        Files.writeString(folder.resolve("Notes.java"), PROVIDER),
        Files.writeString(folder.resolve("Small.java"), Sources.once("Small")));
    Path services = Files.createDirectories(classes.resolve("META-INF/services"));
    Files.writeString(services.resolve(SinkProvider.class.getName()), "acme.Notes");
    Path plugins = Files.createDirectory(folder.resolve("plugins"));
    tool("jar", "cf", plugins.resolve("library.jar"), "-C", classes, "picocli");
    tool(
        "jar",
        "cf",
        plugins.resolve("notes.jar"),
        "-C",
        classes,
        "acme",
        "-C",
        classes,
        "META-INF");
    tool("jar", "cf", folder.resolve("test.jar"), "-C", classes, ".");
    Files.copy(plugins.resolve("notes.jar"), folder.resolve("notes-2.jar"));
    Files.write(folder.resolve("a.classpath"), List.of("plugins/notes.jar", "plugins/library.jar"));
  }

  private static Path location(Class<?> type) throws Exception {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }

  private static void tool(String name, Object... arguments) {
    String[] words = Stream.of(arguments).map(String::valueOf).toArray(String[]::new);
    assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, words))
        .isZero();
  }

  @BeforeEach
  void makeConsole() {
    console = new TestConsole().in(folder).with("ORCA_OUT", out.toString());
  }

  private String ends(int exitCode, String command) {
    console = console.again();
    int actual = console.run(command.split(" "));
    String printed = console.out() + console.err();
    assertThat(actual).as(printed).isEqualTo(exitCode);
    assertThat(printed).doesNotContain(SECRET, "internal error");
    return printed;
  }

  @Test
  void runsAndReplaysIntoSinkWithItsOwnLibrary() throws IOException {
    Path note = out.resolve("note.txt");
    console.with("ORCA_NOTES_FILE", note.toString());

    assertThat(ends(0, "run test.jar -v --max-lag 1h --plugins plugins --sink " + ADDRESS))
        .contains("(your command, with --seed ");
    assertThat(out.resolve("result.json"))
        .content()
        .contains("'notes:https://notes.example/***'", "--plugins plugins");
    String written = Files.readString(note);
    assertThat(written).endsWith(", own library, plugins");

    Files.delete(note);
    console.with("ORCA_PLUGINS", "a.classpath").with("ORCA_SINK", ADDRESS);
    assertThat(ends(0, "sink replay " + out)).contains("notes: report accepted");
    assertThat(note).hasContent(written);
  }

  @Test
  void failsRunWhenRequiredSinkFailsWithoutShowingItsAddress() {
    assertThat(
            ends(
                5, "run test.jar --max-lag 1h --plugins plugins --sink-required --sink " + ADDRESS))
        .contains("report not delivered");
    assertThat(out.resolve("result.json")).content().contains("403 for").doesNotContain(SECRET);

    ends(0, "report " + out + " --out again.html");
    assertThat(folder.resolve("again.html"))
        .content(StandardCharsets.UTF_8)
        .contains("NOT COMPLETED", "report not delivered");
  }

  @Test
  void doesNotFindProviderInTestsJar() {
    assertThat(ends(2, "run test.jar --sink " + ADDRESS))
        .contains("known schemes: elasticsearch" + System.lineSeparator(), "--plugins");
  }

  @Test
  void hidesPathOfAddressInUsageErrorsAndConfiguration() {
    assertThat(ends(2, "run test.jar --snik " + ADDRESS)).contains("--snik");
    assertThat(ends(2, "run test.jar --plugins --sink=" + ADDRESS)).contains("notes.example");
    assertThat(ends(0, "run test.jar --show-config --sink " + ADDRESS)).contains("notes.example");
    assertThat(ends(0, "doctor --plugins plugins --sink " + ADDRESS)).contains("notes.example");
  }

  @Test
  void doesNotCallUntestedSinkAccessible() {
    assertThat(ends(0, "doctor --plugins plugins --sink-required --sink " + ADDRESS))
        .containsIgnoringWhitespaces("has no connection test");
  }

  @Test
  void explainsWrongPaths() {
    String run = "run test.jar --sink " + ADDRESS + " --plugins ";
    assertThat(ends(2, run + "plugins/notes.jar")).contains("picocli/CommandLine", "libraries");
    assertThat(ends(2, run + "plugins" + File.pathSeparator + "notes-2.jar"))
        .contains("acme.Notes is on the path more than once", "notes.jar", "notes-2.jar");
    assertThat(ends(2, "run test.jar --plugins gone")).contains("plug-in not found");
  }

  @Test
  void listsKnownTransports() {
    for (String command : List.of("drone", "lead test.jar", "find test.jar", "doctor")) {
      assertThat(ends(2, command + " --on jms://broker/" + SECRET))
          .contains("no transport for the address jms://broker/***; known schemes: redis, ");
    }
  }
}
