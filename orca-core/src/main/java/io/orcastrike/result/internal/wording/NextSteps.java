package io.orcastrike.result.internal.wording;

import io.orcastrike.api.Target;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.Answer.Line;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Launch;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Words the next step for the tool that started a run: as a complete command, or as Java. */
public record NextSteps(RunInfo info) {
  public static final List<Line> SOLVE_IT = say("solve the problem above, and run the test again");

  static final List<Line> ADD_LIMITS =
      List.of(
          Line.text("Add a threshold of your own to the plan, such as:"),
          Line.quote(".threshold(p95().eachRequest().below(ofMillis(500)))"));

  /** The advice for the statuses 401 and 403. */
  public static final String CHECK_LOGIN =
      "check how the test logs in and out, and why the service rejects it";

  /** The port that the guide to diagnosis opens for JMX. */
  private static final int JMX_PORT = 9010;

  /** So many carrier threads sufficed for Spring Boot in Orca's JVM, and for MySQL's driver. */
  public static final int MANY_CARRIERS = 256;

  /** The limit of a {@code ForkJoinPool}. */
  private static final int MAX_CARRIERS = 32_767;

  public static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "0:0:0:0:0:0:0:1");

  public static List<Line> say(String advice) {
    return List.of(Line.sentence(advice));
  }

  static Optional<List<Line>> firstAdvice(List<ReportedFault> reported) {
    return reported.stream()
        .flatMap(each -> each.advice().stream())
        .findFirst()
        .map(NextSteps::say);
  }

  /** Returns a threshold for the first of some faults that is a failed check, if one is. */
  static Optional<List<Line>> limitCheck(List<Fault> faults) {
    return faults.stream()
        .flatMap(each -> each instanceof Fault.CheckFailed it ? Stream.of(it.check()) : Stream.of())
        .findFirst()
        .map(
            name ->
                ".threshold(checkRate(%s).atLeast(…))".formatted(ThresholdWording.literal(name)))
        .map(code -> step("say how often that check must pass", Optional.of(Line.quote(code))));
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

  public List<Line> runAgain(String advice) {
    return step(advice, runCommand(""));
  }

  List<Line> lowerLoad(double factor) {
    BigDecimal scale =
        new BigDecimal(info.scale() * factor * (1 + 1e-9), new MathContext(1, RoundingMode.DOWN));
    return scaled(
        "give Orca more free processors or more drones, or lower the load", scale.doubleValue());
  }

  /** Returns the step against code that holds a drone's virtual threads. */
  public List<Line> freeThreads(Fault.ThreadsHeld held) {
    String lead =
        held.hostsService()
            ? "Run the service in a process of its own. Or, if it uses virtual threads, let"
            : "Let";
    return moreCarriers(lead, Math.clamp(4L * held.carriers(), MANY_CARRIERS, MAX_CARRIERS));
  }

  /** Returns the second step for a late drone whose processors are not known to have been busy. */
  List<Line> freeThreadsIfIdle() {
    return moreCarriers(
        "If the processors were not busy, other code may hold Orca's virtual threads. Then let",
        MANY_CARRIERS);
  }

  private List<Line> moreCarriers(String lead, int carriers) {
    String where = launch().tool() == Launch.Tool.COMMAND_LINE ? "in ORCA_JAVA_OPTS" : "for Java";
    return List.of(
        Line.text(
            "%s Orca run more virtual threads at once, with this option %s%s:"
                .formatted(lead, where, info.drones().size() > 1 ? " on the drones" : "")),
        Line.quote("-Djdk.virtualThreadScheduler.parallelism=" + carriers));
  }

  /** Returns the step after a run that was slower, on a machine that was much busier. */
  public List<Line> compareWithLessLoad(RunReport later) {
    List<Line> lines =
        new ArrayList<>(
            scaled(
                "other programs or the service itself may have filled the processors. To decide,"
                    + " run the earlier build and this one at half the load, and compare the two"
                    + " runs with orca compare",
                info.scale() / 2));
    if (later.costs().isEmpty() && NextStepChooser.lacks(later, "JvmProbe")) {
      lines.add(
          Line.sentence(
              "to compare the service's own CPU time too, if it runs on Java, give both runs"
                  + probeSetting("jvm", "JvmProbe", "PID")));
    }
    return lines;
  }

  /** A baseline has no runs with the other load, and one that is read-only would reject it. */
  private List<Line> scaled(String advice, double scale) {
    if (info.isTrial()) { // a search takes no scale
      return say(advice);
    }
    String value = Formats.exact(scale);
    return step(
        advice,
        sameCommand(launch().runWithoutBaseline(), option("scale", value))
            .or(() -> java("scale = " + value, ".scale(" + value + ")")));
  }

  /** Returns the step that lets a probe watch the service's JVM. */
  public List<Line> probe() {
    // Of several, Orca cannot tell which was slow, and a hostile drone could have added one.
    Optional<Target> service =
        info.targets().size() == 1
            ? Origins.address(info.targets().getFirst()).findFirst()
            : Optional.empty();
    if (service.isEmpty()) {
      return say(
          "run the test again with a JVM probe on the slow service; see the guide to diagnosis");
    }
    boolean isLocal = LOOPBACK.contains(service.get().host());
    String origin = info.targets().getFirst();
    if (isLocal && !origin.matches("(https?|wss?|grpc)://.*")) {
      return say("if the service runs on Java, add" + probeSetting("jvm", "JvmProbe", "PID"));
    }
    String url = origin.replaceFirst("^ws", "http");
    String jvm = isLocal ? url : new Target(service.get().host(), JMX_PORT).toString();
    return step(
        "if the service runs on Java, %slet Orca watch its threads"
            .formatted(isLocal ? "" : "open its JMX port %s and ".formatted(JMX_PORT)),
        again(launch().runWithoutBaseline(), option("jvm", jvm)) // a pair refuses a probe
            .or(
                () ->
                    java(
                        "jvm = \"%s\"".formatted(jvm),
                        ".probe(JvmProbe.of(\"%s\"))".formatted(jvm))));
  }

  List<Line> databaseProbe() {
    return say(
        "if the service uses PostgreSQL, add"
            + probeSetting("database", "PostgresProbe", "JDBC_URL"));
  }

  List<Line> metricsProbe() {
    return say(
        "if the service has a Prometheus page, add"
            + probeSetting("metrics", "PrometheusProbe", "URL"));
  }

  private String probeSetting(String name, String type, String address) {
    return switch (launch().tool()) {
      case JUNIT_ANNOTATION -> " %s = \"%s\"".formatted(name, address);
      case JUNIT, LIBRARY -> " a " + type;
      case COMMAND_LINE, MAVEN, GRADLE -> option(name, address);
    };
  }

  /** Returns the step that looks for the capacity of a service that passed. */
  public List<Line> search() {
    return searchOr("see whether twice the load passes too", 2);
  }

  /** Returns the step that looks for the capacity of a service that was too slow. */
  List<Line> searchLower() {
    return searchOr("see whether half the load passes", 0.5);
  }

  /** Without a search, a single run at another load is the best that a tool can do. */
  private List<Line> searchOr(String otherwise, double factor) {
    String advice = "find the highest load that passes";
    return switch (launch().tool()) {
      case JUNIT, JUNIT_ANNOTATION -> say(advice + ", with OrcaRunner.findCapacity");
      case LIBRARY -> say(advice + ", with a CapacityFinder");
      case COMMAND_LINE, MAVEN, GRADLE ->
          command(launch().search(), "")
              .map(it -> step(advice, Optional.of(it)))
              .orElseGet(() -> scaled(otherwise, factor * info.scale()));
    };
  }

  /** Returns the step that makes a baseline accept the run. */
  public List<Line> accept(String advice) {
    return accept(advice, "Baseline.in(…)");
  }

  /** Returns the step that accepts the new build of a pair. */
  public List<Line> acceptPair(String advice) {
    return accept(advice, "OldBuild.at(…)");
  }

  private List<Line> accept(String advice, String reference) {
    String property = "-Dorca.baselineAccept=true";
    return step(
        advice,
        switch (launch().tool()) {
          case COMMAND_LINE -> runCommand(" --baseline-accept");
          case MAVEN, GRADLE -> runCommand(" " + Commands.quote(property));
          case JUNIT, JUNIT_ANNOTATION -> Optional.of(Line.quote(property));
          case LIBRARY -> Optional.of(Line.quote(reference + ".accepting()"));
        });
  }

  List<Line> checkTest() {
    return launch().check().isEmpty() ? SOLVE_IT : once("correct this, and try one iteration");
  }

  /** Returns a step that runs each scenario once. */
  List<Line> once(String advice) {
    return step(
        advice, command(launch().check(), hasProperties() ? option("once", "true") : " --once"));
  }

  /** Returns the step that repeats an iteration, if the tool can do that. */
  public Optional<List<Line>> repeat(String iteration) {
    return iterationCommand(iteration)
        .map(
            command ->
                step(
                    "repeat a failed iteration, to see what it sent and received",
                    Optional.of(Line.command(command))));
  }

  /** Returns the command that repeats an iteration, if there is one that can be pasted. */
  public Optional<String> iterationCommand(String iteration) {
    return Optional.of(launch().check())
        .filter(check -> !check.isEmpty() && !Launch.isMasked(check))
        .map(check -> check + iterationOptions(iteration));
  }

  /** Returns the options that make a check repeat an iteration. */
  public String iterationOptions(String iteration) {
    String folder = launch().folder().isEmpty() ? "orca-out/" + info.runId() : launch().folder();
    return option("from", folder) + option("iteration", iteration);
  }

  /**
   * Returns the command that repeats the run with the same random choices, if there is one that can
   * be pasted.
   */
  public Optional<String> repeatCommand() {
    return Optional.of(launch().run())
        .filter(run -> !run.isEmpty() && !Launch.isMasked(run))
        .map(run -> run + scale() + option("seed", Long.toString(info.seed())));
  }

  /** Returns the {@link #repeatCommand}, or else the option to add to a command with a secret. */
  public Optional<Line> repeatRun() {
    return runCommand(option("seed", Long.toString(info.seed())));
  }

  private Optional<Line> runCommand(String options) {
    return again(launch().run(), options);
  }

  private Optional<Line> again(String run, String options) {
    return sameCommand(run, Launch.isMasked(run) ? options : scale() + options);
  }

  private String scale() {
    return info.scale() == 1 ? "" : option("scale", Formats.exact(info.scale()));
  }

  /** If the run's command held a secret, only the options to add to it can be shown. */
  private Optional<Line> sameCommand(String run, String options) {
    String changes =
        run.equals(launch().run()) ? options : options + " and no baseline or old build";
    return Launch.isMasked(run)
        ? Optional.of(changes).filter(it -> !it.isEmpty()).map(NextSteps::ownCommand)
        : command(run, options);
  }

  /** Stands for a command that cannot be shown. */
  public static Line ownCommand(String options) {
    return Line.quote("(your command, with" + options + ")");
  }

  /** Returns a command with more options, unless there is none that would work when pasted. */
  public static Optional<Line> command(String start, String options) {
    return start.isEmpty() || Launch.isMasked(start)
        ? Optional.empty()
        : Optional.of(Line.command(start + options));
  }

  private String option(String name, String value) {
    return hasProperties()
        ? " " + Commands.quote("-Dorca.%s=%s".formatted(name, value))
        : " --%s %s".formatted(name, Commands.quote(value));
  }

  private boolean hasProperties() {
    return launch().tool() == Launch.Tool.MAVEN || launch().tool() == Launch.Tool.GRADLE;
  }

  /** Returns a setting as an element of {@code @OrcaTest}, or as a call of the run's builder. */
  private Optional<Line> java(String element, String call) {
    return switch (launch().tool()) {
      case JUNIT_ANNOTATION -> Optional.of(Line.quote("@OrcaTest(…, " + element + ")"));
      case JUNIT, LIBRARY -> Optional.of(Line.quote("Orca.test(…)" + call));
      case COMMAND_LINE, MAVEN, GRADLE -> Optional.empty();
    };
  }

  public static List<Line> step(String advice, Optional<Line> code) {
    return code.map(line -> List.of(Line.text(Formats.capitalized(advice) + ":"), line))
        .orElse(say(advice));
  }

  private Launch launch() {
    return info.launch();
  }
}
