package io.orcastrike.report.internal.answer;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.Commands;
import io.orcastrike.result.Launch;
import io.orcastrike.result.Notice;
import io.orcastrike.result.RunInfo;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Words the next step for the tool that started a run: as a complete command, or as Java. */
public record NextSteps(RunInfo info) {
  static final List<Line> SOLVE_IT = say("solve the problem above, and run the test again");

  static final List<Line> ADD_LIMITS =
      List.of(
          Line.text("Add a limit of your own to the plan, such as:"),
          Line.quote(".threshold(p95().eachRequest().below(ofMillis(500)))"));

  /** The port that the guide to diagnosis opens for JMX. */
  private static final int JMX_PORT = 9010;

  static List<Line> say(String advice) {
    return List.of(Line.sentence(advice));
  }

  static Optional<List<Line>> firstAdvice(List<Notice> notices) {
    return notices.stream().flatMap(each -> each.advice().stream()).findFirst().map(NextSteps::say);
  }

  /** Leaves a margin after a slow start, and rounds up to five seconds. */
  static List<Line> warmUp(Duration slowUntil) {
    long seconds = (slowUntil.toSeconds() / 5 + 1) * 5;
    return say(
        "if a cold start is expected, leave it out with warmUp(ofSeconds(%s))".formatted(seconds));
  }

  List<Line> readLog(Duration since) {
    LocalTime time = LocalTime.ofInstant(info.startedAt().plus(since), ZoneOffset.UTC);
    return say(String.format(Locale.ROOT, "look in the service's log, from %tT UTC on", time));
  }

  List<Line> runAgain(String advice) {
    return runCommand().map(command -> step(advice, Line.command(command))).orElse(say(advice));
  }

  List<Line> lowerLoad(double factor) {
    String scale =
        new BigDecimal(info.scale() * factor * (1 + 1e-9), new MathContext(1, RoundingMode.DOWN))
            .stripTrailingZeros()
            .toPlainString();
    return step(
        "give Orca more free processors, or lower the load",
        command(launch().run(), option("scale", scale))
            .map(Line::command)
            .orElseGet(() -> java("scale = " + scale, ".scale(" + scale + ")")));
  }

  /** Returns the step that lets a probe watch the service's JVM. */
  List<Line> probe() {
    Optional<URI> service = info.targets().stream().findFirst().flatMap(NextSteps::url);
    if (service.isEmpty()) {
      return say(
          "run the test again with a probe that watches the service; see the guide to diagnosis");
    }
    boolean isLocal = Set.of("localhost", "127.0.0.1", "[::1]").contains(service.get().getHost());
    String jvm = isLocal ? service.get().toString() : service.get().getHost() + ":" + JMX_PORT;
    return step(
        "if the service runs on Java, %slet Orca watch its threads"
            .formatted(isLocal ? "" : "open its JMX port %s and ".formatted(JMX_PORT)),
        runCommand()
            .map(command -> Line.command(command + option("jvm", jvm)))
            .orElseGet(
                () ->
                    java(
                        "jvm = \"%s\"".formatted(jvm),
                        ".probe(JvmProbe.of(\"%s\"))".formatted(jvm))));
  }

  private static Optional<URI> url(String target) {
    try {
      return Optional.of(new URI(target)).filter(url -> url.getHost() != null);
    } catch (URISyntaxException e) {
      return Optional.empty();
    }
  }

  List<Line> search() {
    String advice = "find the highest load that passes";
    return command(launch().search(), "")
        .map(command -> step(advice, Line.command(command)))
        .orElseGet(
            () ->
                say(
                    advice
                        + (launch().tool() == Launch.Tool.JUNIT
                            ? ", with OrcaRunner.findCapacity"
                            : ", with a capacity search")));
  }

  /** Returns the step that makes a baseline accept the run. */
  List<Line> accept() {
    String property = "-Dorca.baselineAccept=true";
    String option = launch().tool() == Launch.Tool.MAVEN ? property : "--baseline-accept";
    return step(
        "if the change is intended, accept it",
        runCommand()
            .map(command -> Line.command(command + " " + option))
            .orElse(
                Line.quote(
                    launch().tool() == Launch.Tool.JUNIT
                        ? property
                        : "Baseline.in(…).accepting()")));
  }

  List<Line> checkTest() {
    return command(launch().check(), "")
        .map(command -> step("correct this, and try one iteration", Line.command(command)))
        .orElse(SOLVE_IT);
  }

  List<Line> checkOnce() {
    String advice = "see whether the check also fails without load";
    return command(launch().check(), "")
        .map(command -> step(advice, Line.command(command)))
        .orElse(say(advice));
  }

  /** Returns the step that repeats an iteration, if the tool can do that. */
  Optional<List<Line>> repeat(String iteration) {
    return iterationCommand(iteration)
        .map(
            command ->
                step(
                    "repeat a failed iteration, to see what it sent and received",
                    Line.command(command)));
  }

  /** Returns the command that repeats an iteration, if the tool has one. */
  public Optional<String> iterationCommand(String iteration) {
    String folder = launch().folder().isEmpty() ? "orca-out/" + info.runId() : launch().folder();
    return command(launch().check(), name("from") + folder + option("iteration", iteration));
  }

  /** Returns the command that repeats the run with the same random choices, if the tool has one. */
  public Optional<String> repeatCommand() {
    return runCommand().map(command -> command + option("seed", Long.toString(info.seed())));
  }

  private Optional<String> runCommand() {
    return command(
        launch().run(), info.scale() == 1 ? "" : option("scale", Formats.exact(info.scale())));
  }

  private static Optional<String> command(String start, String options) {
    return start.isEmpty() ? Optional.empty() : Optional.of(start + options);
  }

  private String option(String name, String value) {
    return name(name) + Commands.quote(value);
  }

  private String name(String option) {
    return launch().tool() == Launch.Tool.MAVEN ? " -Dorca." + option + "=" : " --" + option + " ";
  }

  /** Returns a setting as an element of {@code @OrcaTest}, or as a call of the run's builder. */
  private Line java(String element, String call) {
    return Line.quote(
        launch().tool() == Launch.Tool.JUNIT
            ? "@OrcaTest(…, " + element + ")"
            : "Orca.test(…)" + call);
  }

  private static List<Line> step(String advice, Line code) {
    return List.of(Line.text(Line.capitalized(advice) + ":"), code);
  }

  private Launch launch() {
    return info.launch();
  }
}
