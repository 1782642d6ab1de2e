package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.cli.terminal.Console;
import io.orcastrike.report.internal.text.TerminalCapabilities;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class CliTest {
  @TempDir Path folder;

  private TestConsole console;

  @BeforeEach
  void makeConsole() {
    console = new TestConsole().in(folder);
  }

  @Test
  void startsHelpWithExamples() {
    assertThat(console.run("run", "--help")).isZero();
    assertThat(console.out())
        .containsSubsequence("Examples:", "orca run samples/shop", "TEST", "--drones=N");
    assertThat(console.err()).isEmpty();
  }

  @Test
  void groupsOptionsByTaskWithTheMainOnesFirst() {
    assertThat(console.run("run", "--help")).isZero();

    String main = console.out().split("Main options:", -1)[1].split("\\R\\R", -1)[0];
    assertThat(
            Pattern.compile("(?m)^ {2,6}(--[a-z-]+)")
                .matcher(main)
                .results()
                .map(it -> it.group(1)))
        .containsExactly("--param", "--scale", "--max-duration", "--out", "--live", "--drones");
    assertThat(console.out())
        .containsSubsequence("why the target is slow:", "--jvm=", "Compare runs:", "--baseline=");
  }

  @Test
  void groupsCommandsByTask() {
    assertThat(console.run("--help")).isZero();
    assertThat(console.out())
        .containsSubsequence("Write and run a test:", "  run ", "several machines:", "  lead ");
  }

  @Test
  void printsVersion() {
    assertThat(console.run("--version")).isZero();
    assertThat(console.out()).startsWith("orca ");
  }

  @Test
  void failsWhenStdoutIsUnwritable() {
    OutputStream full =
        new OutputStream() {
          @Override
          public void write(int value) throws IOException {
            throw new IOException("No space left on device");
          }
        };
    Console real = console.console();
    Console narrow =
        new Console(
            new PrintStream(full, false),
            real.screen(),
            real.environment(),
            folder,
            real.clock(),
            TerminalCapabilities.PLAIN,
            TerminalCapabilities.PLAIN);
    assertThat(new Cli(narrow).run("--version")).isEqualTo(1);
    assertThat(console.err()).contains("cannot write the result to standard output");
    assertThat(new Cli(narrow).run("run", "gone.jar")).as("a verdict stays").isEqualTo(2);
  }

  @Test
  void printsHelpAndFailsWithoutCommand() {
    assertThat(console.run()).isEqualTo(2);
    assertThat(console.err()).contains("Missing required subcommand").contains("try: orca --help");
  }

  @Test
  void acceptsEveryCommandListedInHelp() {
    assertThat(console.run("--help")).isZero();
    List<String> commands =
        console
            .out()
            .substring(console.out().indexOf("Write and run a test:"))
            .lines()
            .skip(1)
            .filter(line -> line.startsWith("  ") && !line.startsWith("   "))
            .map(line -> line.strip().split(" ", 2)[0])
            .toList();
    assertThat(commands).contains("demo", "run", "completion").hasSizeGreaterThan(12);
    for (String command : commands) {
      TestConsole own = new TestConsole().in(folder);
      assertThat(own.run(command, "--help")).as(command).isZero();
      assertThat(own.out()).as(command).contains("orca " + command);
    }
    TestConsole completion = new TestConsole().in(folder);
    assertThat(completion.run("completion")).isZero();
    assertThat(completion.out()).contains(commands);
  }

  @Test
  void rejectsUnknownOption() {
    assertThat(console.run("run", "x.jar", "--dornes", "3")).isEqualTo(2);
    assertThat(console.err()).contains("--dornes").contains("try: orca run --help");
    assertThat(console.out()).isEmpty();
  }

  @Test
  void rejectsInvalidValues() {
    refused("drones must be between 1 and 1,000, was 0", "run", shop(), "--drones", "0");
    refused("scale must be positive, was -1.0", "run", shop(), "--scale=-1");
    refused("must be a duration such as", "run", shop(), "--max-duration", "soon");
    refused("--max-lag", "run", shop(), "--max-lag", "little");
    refused("was \"-1ms\"", "run", shop(), "--max-lag=-1ms");
    refused("scale must be positive, was 0.0", "check", shop(), "--scale", "0");
  }

  @Test
  void rejectsUnknownNameOfOnly() {
    for (String command : List.of("run", "check", "find")) {
      refused("the plan runs no workload or scenario \"typo\"", command, shop(), "--only", "typo");
    }
  }

  @Test
  void rejectsMissingTest() {
    refused("test not found: \"gone.jar\"", "run", "gone.jar");
    refused(
        "TEST is a jar, the folder of a Maven or Gradle project, a .java file or group:artifact",
        "run",
        "gone.jar");
  }

  @Test
  void rejectsInvalidJar() throws Exception {
    Files.writeString(folder.resolve("bad.jar"), "no");
    refused("not a valid jar file", "run", "bad.jar");
  }

  @Test
  void rejectsEmptyClassPathFile() throws Exception {
    Files.writeString(folder.resolve("empty.classpath"), "\n");
    refused("cannot read the class path", "run", "empty.classpath");
  }

  @Test
  void reportsCompileErrorLocation() throws Exception {
    write("Bad.java", "public class Bad {\n  int x = \"\";\n}\n");
    refused("Bad.java does not compile", "run", "Bad.java");
    refused("Bad.java:2: error: incompatible types", "run", "Bad.java");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          it.forgetCache()                 | docs/reference/cheat-sheet.md
          Metric.p97()                     | docs/reference/cheat-sheet.md
          Metric.percentile("write", 99.9) | docs/reference/cheat-sheet.md
          Plan.named(1)                    | docs/reference/cheat-sheet.md
          Scenario.Body body               | docs/reference/cheat-sheet.md
          com.example.Client client        | a library missing from the //DEPS lines
          Client client                    | a library missing from the //DEPS lines
          "".size()                        | an error in the test
          browse(it)                       | an error in the test
          int number = it                  | an error in the test
          """)
  void namesLikelyCauseOfCompileError(String statement, String cause) throws Exception {
    write(
        "Bad.java",
        "import io.orcastrike.api.*; class Bad { Scenario bad = it -> { %s; }; }"
            .formatted(statement));

    refused(cause + "\n  try: ", "check", "Bad.java");
  }

  @Test
  void saysWhatToWriteForAnImportOfOrcasModule() throws Exception {
    write("Modules.java", "import module io.orcastrike.api; class Modules {}");

    refused("import io.orcastrike.api.*;", "check", "Modules.java");
  }

  @Test
  void rejectsSourceWithoutTest() throws Exception {
    write("None.java", "public class None {}");
    refused("its only class is not a load test", "run", "None.java");
  }

  @Test
  void rejectsInvalidDependencyCoordinates() throws Exception {
    write("Deps.java", "//DEPS gson\npublic class Deps {}");
    refused("//DEPS must name group:artifact:version, was \"gson\"", "run", "Deps.java");
  }

  @Test
  void reportsMissingMaven() throws Exception {
    write("pom.xml", "<project/>");
    console.with("PATH", folder.toString());
    refused("this project requires mvn, which was not found", "run", ".");
  }

  @Test
  void reportsMavenErrors() throws Exception {
    write("pom.xml", "<project/>");
    writeFailingMaven("mvnw");
    console.with("PATH", folder.toString());
    refused("Maven failed%n    Failed: no artifact x:y:1%n  where: ".formatted(), "run", ".");
    assertThat(console.err()).contains("mvnw -Dmaven.test.skip=true compile");
  }

  @Test
  void prefersInstalledMavenToWrapper() throws Exception {
    write("pom.xml", "<project/>");
    writeFailingMaven("mvnw");
    writeFailingMaven("mvn");
    console.with("PATH", folder.toString());
    refused("mvn -Dmaven.test.skip=true compile", "run", ".");
  }

  @Test
  void showsMavenErrorThatNamesAnAddress() throws Exception {
    write("pom.xml", "<project/>");
    writeMaven(
        "mvn",
        """
        echo '[ERROR] Could not find x:y:1 in acme (http://ann:s3cret@mirror/all) -> [Help 1]'
        echo '[ERROR] To see the full stack trace of the errors, re-run Maven with the -e switch.'
        echo '[ERROR] After correcting the problems, you can resume the build with the command'
        exit 1
        """);
    console.with("PATH", folder.toString());
    refused(
        "Could not find x:y:1 in acme (http://***@mirror/all)%n  where: ".formatted(), "run", ".");
  }

  @Test
  void passesMavenOptionsToTheBuildAndRebuildsWhenTheyChange() throws Exception {
    Files.createDirectories(folder.resolve("load/target/classes"));
    Files.createDirectories(folder.resolve("load/target/orca"));
    write("load/pom.xml", "<project/>");
    writeMaven("mvn", "printf '%s\\n' \"$@\" >>../arguments; : >target/orca/class-path");
    console.with("PATH", folder.toString());

    console.run("check", "load");
    console.run("check", "load", "--settings", "c i.xml", "--local-repository", "m2", "--offline");

    assertThat(Files.readAllLines(folder.resolve("arguments")))
        .containsSequence(
            "--settings",
            folder.resolve("c i.xml").toString(),
            "-Dmaven.repo.local=" + folder.resolve("m2"),
            "--offline");
  }

  private void writeFailingMaven(String name) throws Exception {
    writeMaven(
        name,
        """
        echo 'WARNING: chatter'
        echo '[ERROR] Failed: no artifact x:y:1 -> [Help 1]'
        echo '[ERROR] '
        echo '[ERROR] [Help 1] http://example.com'
        exit 1
        """);
  }

  private void writeMaven(String name, String commands) throws Exception {
    Path script = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + commands);
    assertThat(script.toFile().setExecutable(true)).isTrue();
  }

  @Test
  void reportsWherePlanThrew() throws Exception {
    write("Thrower.java", Sources.test("Thrower", "throw new IllegalStateException(\"boom\");"));
    refused("boom", "run", "Thrower.java");
    refused("Thrower.java:5", "check", "Thrower.java");
    assertThat(console.err()).doesNotContain("\tat ");
  }

  @Test
  void checkPrintsParametersBeforeAMissingSecret() throws Exception {
    write(
        "Pin.java",
        Sources.test("Pin", "p.flag(\"login\", true); p.secret(\"pin\"); return null;"));
    assertThat(console.run("check", "Pin.java")).isEqualTo(2);
    assertThat(console.out()).contains("parameters so far", "login");
    assertThat(console.err()).contains("ORCA_SECRET_PIN", "where: the secrets of Pin.java");
  }

  @Test
  void checkPrintsParametersAndLoad() throws Exception {
    String plan =
        """
        var load = users(p.integer("users", 4)).hold(java.time.Duration.ofMinutes(1));
        p.text("db", "redis://ada:hunter2@db");
        return Plan.named(p.text("shop")).load("all", load).scenario("buy", it -> {}).build();
        """;
    write("Asks.java", Sources.test("Asks", plan));
    List<String> parameters =
        List.of(
            "  db     text      default redis://***@db",
            "  shop   text      required",
            "  users  integer   default 4");

    assertThat(console.run("check", "Asks.java")).isEqualTo(2);
    assertThat(console.out().lines()).contains("parameters so far").containsSequence(parameters);
    assertThat(console.err()).contains("parameter \"shop\" is required", "try: --param shop=VALUE");

    TestConsole given = new TestConsole().in(folder);
    assertThat(given.run("check", "Asks.java", "--param", "shop=north", "--scale", "2")).isZero();
    assertThat(given.out().lines()).contains("  8 users for 1 minute").containsSequence(parameters);
  }

  @Test
  void checkListsSeveralTestsAndPassesNone() throws Exception {
    write(
        "Two.java", Sources.test("Two", "return null; } public static class Other extends Two {"));

    assertThat(console.run("check", "Two.java")).isEqualTo(2);
    assertThat(console.out().lines())
        .containsSequence("tests", "  Two.java#Two", "  Two.java#Two$Other");
  }

  @Test
  void reportsAllPlanErrors() throws Exception {
    write(
        "Bad.java",
        Sources.test(
            "Bad", "return Plan.named(\"bad\").load(\"\", arrivalRate(perSecond(-1))).build();"));
    refused("plan \"bad\" has", "run", "Bad.java");
    refused("- ", "check", "Bad.java");
  }

  @Test
  void rejectsNullPlan() throws Exception {
    write("Null.java", Sources.test("Null", "return null;"));
    refused("plan() returned null", "run", "Null.java");
    refused("try: fix it, then orca check Null.java", "check", "Null.java");
  }

  @Test
  void reportsWhereTestThrewError() throws Exception {
    write("Thrower.java", Sources.test("Thrower", "throw new AssertionError(\"boom\");"));
    refused("where: Thrower.java:5, Thrower.plan", "run", "Thrower.java");
  }

  @Test
  void rejectsSourceWithoutClass() throws Exception {
    write("Empty.java", "");
    refused("the source file declares no class", "run", "Empty.java");
  }

  @Test
  void rejectsFolderWithoutProject() {
    refused("it has no pom.xml", "run", taken());
  }

  @Test
  void rejectsFeederWithoutRows() throws Exception {
    write("Rows.java", Sources.feeding("Rows", "rows.csv"));
    refused("\"rows.csv\" not found", "run", "Rows.java");
    write("rows.csv", "");
    refused("rows.csv", "run", "Rows.java");
    write("rows.csv", "name\n");
    refused("has no rows", "check", "Rows.java");
  }

  @Test
  void rejectsInvalidOutputFolder() throws Exception {
    write("taken", "");
    refused("cannot write the run's files", "run", shop(), "--out", "taken");
  }

  @Test
  void describesExpectedOptionValue() {
    refused("option '--param' should be NAME=VALUE but was abc", "run", shop(), "--param", "abc");
    refused("but was password:***", "run", shop(), "--param", "password:Zqx86x");
    refused("--param must have a name before \"=\", was \"=3\"", "run", shop(), "--param", "=3");
    refused("--tag must have a name before", "run", shop(), "--tag", "=3");
    refused("'nonsense' is not a number such as 0.1", "run", shop(), "--scale", "nonsense");
    refused("is not a whole number", "run", shop(), "--seed", "x");
    refused("--show-config", "run", shop(), "--scale", "0");
    refused("did you mean: --drones", "run", shop(), "--drone", "3");
    refused("unknown command \"rnu\"%n  available commands: demo, new".formatted(), "rnu", "x.jar");
    refused("unexpected argument: y.jar", "run", "x.jar", "y.jar");
  }

  @Test
  void reportsInvalidParameter() throws Exception {
    write("Picky.java", Sources.test("Picky", "p.number(\"rate\", 1); throw new Error();"));
    refused("parameter \"rate\" must be a number", "run", "Picky.java", "--param", "rate=fast");
  }

  @Test
  void printsACompletionScript() {
    assertThat(console.run("completion")).isZero();
    assertThat(console.out()).contains("complete -F").contains("--max-duration");
  }

  @Test
  void rejectsInvalidProjectName() {
    refused("project name must consist of lowercase letters", "new", "../Shop");
    refused("URL must be http, https or file", "new", "shop", "--repository", "repo.example");
    refused("credentials must be under <server>", "new", "shop", "--repository", "https://a:b@c");
    refused("taken already exists", "new", taken());
  }

  private String taken() {
    folder.resolve("taken").toFile().mkdir();
    return "taken";
  }

  private String shop() {
    try {
      write("Shop.java", Sources.once("Shop"));
    } catch (Exception e) {
      throw new AssertionError(e);
    }
    return "Shop.java";
  }

  private void write(String name, String text) throws Exception {
    Files.writeString(folder.resolve(name), text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--users 50", "--duration=1m"})
  void explainsWhereTheLoadIsSet(String option) {
    refused("a line in the test's plan method", ("run Shop.java " + option).split(" "));
    assertThat(console.err()).contains("--scale", "--max-duration");
  }

  private void refused(String because, String... arguments) {
    assertThat(console.run(arguments)).isEqualTo(2);
    assertThat(console.err()).contains(because).doesNotContain("internal error");
    assertThat(console.out()).isEmpty();
  }
}
