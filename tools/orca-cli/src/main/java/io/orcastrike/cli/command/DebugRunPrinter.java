package io.orcastrike.cli.command;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.DebugRun;
import io.orcastrike.core.DebugRun.ScenarioResult;
import io.orcastrike.core.Orca;
import io.orcastrike.core.internal.verdict.MistakeFinder;
import io.orcastrike.report.internal.answer.ThresholdFigures;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.text.AnswerText;
import io.orcastrike.report.internal.text.ErrorText;
import io.orcastrike.report.internal.text.TerminalCapabilities;
import io.orcastrike.report.internal.text.TerminalText;
import io.orcastrike.report.internal.text.TextStyle;
import io.orcastrike.report.internal.text.TextTable;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.IterationEvent;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.NextSteps;
import io.orcastrike.spi.TestNotFoundException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Runs each scenario once, or one iteration again, and prints every step. */
final class DebugRunPrinter {
  /** How often the same event is shown, so that a loop does not fill the screen. */
  private static final int MAX_REPEATS = 10;

  private static final int MAX_VERBOSE_REPEATS = 100;

  /** Enough for a request with its redirects, but not for all events of a stream. */
  private static final int MAX_EXCHANGES_OF_FAILURE = 3;

  private static final int MAX_WIDTH = 50;

  private final Console console;
  private final TerminalCapabilities capabilities;
  private final boolean verbose;
  private final boolean isRepeat;

  /**
   * Creates a printer.
   *
   * @param verbose whether to print phases, trace ids and what was sent and received, too
   */
  DebugRunPrinter(Console console, boolean verbose) {
    this(console, verbose, false);
  }

  private DebugRunPrinter(Console console, boolean verbose, boolean isRepeat) {
    this.console = console;
    this.capabilities = console.outCapabilities().whole();
    this.verbose = verbose;
    this.isRepeat = isRepeat;
  }

  /** Returns a printer that shows every step, and what was sent and received before a failure. */
  static DebugRunPrinter ofRepeat(Console console, boolean verbose) {
    return new DebugRunPrinter(console, verbose, true);
  }

  /**
   * Returns the exit code: 0 when every scenario succeeded.
   *
   * @param asked the run that is to come
   */
  int run(Orca.Builder asked) throws CliException, TestNotFoundException, InterruptedException {
    return print(DebugRun.of(asked));
  }

  /** Runs an iteration of an earlier run again, and returns the exit code: 0 if it succeeded. */
  int repeat(Orca.Builder asked, RunReport earlier, String iteration)
      throws CliException, TestNotFoundException, InterruptedException {
    int exitCode = print(DebugRun.repeat(asked, earlier, iteration));
    console
        .screen()
        .line(
            "note: this repeats the iteration's inputs, not its outcome; user state and"
                + " sameOnEveryDrone rows are not reproduced");
    if (!verbose) {
      console
          .screen()
          .line("note: add -v to see every request and response (Maven or Gradle: -Dorca.args=-v)");
    }
    return exitCode;
  }

  private static boolean hasMistake(DebugRun.ScenarioResult result) {
    return result.errors().stream()
        .anyMatch(error -> MistakeFinder.isMistake(error.key(), result.failure().isEmpty()));
  }

  /** A scenario that succeeded despite a rejection may have expected it. */
  private static boolean wasRejected(ScenarioResult result) {
    return result.failure().isPresent()
        && result.errors().stream()
            .mapToInt(error -> error.key().status())
            .anyMatch(status -> status == 401 || status == 403);
  }

  private int print(DebugRun debugRun) throws CliException {
    debugRun.results().forEach(this::print);
    debugRun.verified().forEach(this::print);
    debugRun.warnings().forEach(warning -> console.screen().line("warning: " + warning));
    if (debugRun.results().stream().anyMatch(DebugRunPrinter::wasRejected)) {
      console.screen().line("note: " + NextSteps.CHECK_LOGIN);
    }
    if (debugRun.failure().isPresent()) {
      throw new CliException(Verdict.NOT_PREPARED, debugRun.failure().get(), null);
    }
    if (debugRun.results().stream().anyMatch(DebugRunPrinter::hasMistake)) {
      return Verdict.USAGE.exitCode();
    }
    boolean allSucceeded =
        debugRun.results().stream().allMatch(result -> result.failure().isEmpty());
    // One iteration of each scenario need not make a write, so missing data is no failure here.
    boolean allVerified =
        debugRun.verified().stream()
            .map(ThresholdResult::state)
            .allMatch(state -> state == State.PASSED || state == State.NO_DATA);
    return (allSucceeded && allVerified ? Verdict.PASSED : Verdict.FAILED).exitCode();
  }

  private void print(ThresholdResult result) {
    // One iteration of each scenario need not make a write.
    StatusStyle status =
        result.state() == State.NO_DATA ? StatusStyle.DOUBTFUL : ThresholdFigures.status(result);
    String text =
        result.expression()
            + (result.state() == State.NO_DATA ? ": no data" : "")
            + (result.explanation().isEmpty() ? "" : ": " + result.explanation());
    console.printSummary("%s  %s%n".formatted(mark(status), TerminalText.harmless(text)));
  }

  private void print(ScenarioResult result) {
    TextTable table = new TextTable(capabilities, "", "", "").left(0, 2).maxWidth(MAX_WIDTH);
    add(result, table);
    if (isRepeat && !verbose) {
      for (IterationEvent.Exchange exchange : failedExchanges(result)) {
        table.row(TextStyle.PLAIN, "");
        table.row(TextStyle.PLAIN, "last sent or received before a failure:");
        add(exchange, table);
      }
    }
    StringBuilder text = new StringBuilder();
    text.append(mark(result.failure().isEmpty()))
        .append("  ")
        .append(TerminalText.harmless(result.workload() + " / " + result.scenario()))
        .append("  ")
        .append(millis(result.duration()))
        .append(" ms%s%n".formatted(withThinkTime(result)));
    table.lines().forEach(line -> text.append("   ").append(line).append("%n".formatted()));
    result.errors().forEach(error -> add(error, text));
    console.printSummary(text.toString());
  }

  private static String withThinkTime(ScenarioResult result) {
    return result.length().equals(result.duration())
        ? ""
        : ", %s s with think time".formatted(Formats.threeDigits(result.length().toMillis() / 1e3));
  }

  private void add(ErrorGroup error, StringBuilder to) {
    ErrorText text = new ErrorText(error, capabilities, 0);
    to.append("%n     %s%n".formatted(text.where()));
    to.append("     %s%n".formatted(TextStyle.BAD.on(text.message(), capabilities)));
    text.more().forEach(line -> to.append("     %s%n".formatted(line)));
  }

  private void add(ScenarioResult result, TextTable table) {
    int max = isRepeat ? Integer.MAX_VALUE : verbose ? MAX_VERBOSE_REPEATS : MAX_REPEATS;
    Map<String, Integer> seen = new LinkedHashMap<>();
    for (IterationEvent event : result.events()) {
      boolean isShown = verbose || !isDetail(event);
      if (isShown && seen.merge(kind(event), 1, Integer::sum) <= max) {
        add(event, table);
      }
    }
    seen.forEach(
        (kind, times) -> {
          if (times > max) {
            table.row(
                TextStyle.DIM, "%s more not shown: %s".formatted(Formats.count(times - max), kind));
          }
        });
  }

  /**
   * Returns the exchanges of the last request before each failure. That request may have succeeded,
   * as when the test cannot find a value in its response.
   */
  private static Set<IterationEvent.Exchange> failedExchanges(ScenarioResult result) {
    Set<IterationEvent.Exchange> failed = new LinkedHashSet<>();
    Deque<IterationEvent.Exchange> latest = new ArrayDeque<>();
    boolean hasStepEnded = false;
    for (IterationEvent event : result.events()) {
      if (event instanceof IterationEvent.Exchange exchange) {
        if (hasStepEnded) {
          latest.clear();
        } else if (latest.size() == MAX_EXCHANGES_OF_FAILURE) {
          latest.removeFirst();
        }
        latest.add(exchange);
        hasStepEnded = false;
      } else if (event instanceof IterationEvent.Step step && !step.phase()) {
        hasStepEnded = true;
        step.failure().ifPresent(_ -> failed.addAll(latest));
      } else if (event instanceof IterationEvent.Check check && !check.passed()) {
        failed.addAll(latest);
      }
    }
    result.failure().ifPresent(_ -> failed.addAll(latest));
    return failed;
  }

  private static boolean isDetail(IterationEvent event) {
    return event instanceof IterationEvent.Exchange
        || event instanceof IterationEvent.Trace
        || (event instanceof IterationEvent.Connection connection
            && connection.state() == IterationEvent.Connection.State.OPENED)
        || (event instanceof IterationEvent.Step step && step.phase());
  }

  /** Returns what repeats of an event have in common. A failure never repeats a success. */
  private static String kind(IterationEvent event) {
    return switch (event) {
      case IterationEvent.Step step ->
          "step " + step.name() + (step.failure().isEmpty() ? "" : " (failed)");
      case IterationEvent.Check check ->
          "check " + check.name() + (check.passed() ? "" : " (failed)");
      case IterationEvent.Exchange exchange -> exchange.text().get().lines().findFirst().orElse("");
      case IterationEvent.Trace _ -> "trace";
      case IterationEvent.Pause _ -> "pause";
      case IterationEvent.Write write ->
          "write " + write.ledger() + (write.acknowledged() ? "" : " (failed)");
      case IterationEvent.Count count -> "count " + count.name();
      case IterationEvent.Value value -> "value " + value.name();
      case IterationEvent.Connection connection ->
          connection.protocol() + " " + connection.state().name().toLowerCase(Locale.ROOT);
    };
  }

  private void add(IterationEvent event, TextTable table) {
    switch (event) {
      case IterationEvent.Step step ->
          table.row(
              step.failure().isEmpty() ? TextStyle.PLAIN : TextStyle.BAD,
              "step " + step.name(),
              millis(step.duration()) + " ms",
              (step.failure().isEmpty() ? "" : "failed  ") + step.note());
      case IterationEvent.Check check ->
          table.row(
              check.passed() ? TextStyle.PLAIN : TextStyle.BAD,
              "check " + check.name(),
              "",
              check.passed() ? "passed" : ("failed  " + check.note()).strip());
      case IterationEvent.Exchange exchange ->
          exchange.text().get().lines().forEach(line -> table.row(TextStyle.DIM, "  " + line));
      case IterationEvent.Trace trace -> table.row(TextStyle.DIM, "trace", "", trace.id());
      case IterationEvent.Pause pause ->
          table.row(
              TextStyle.DIM,
              "pause",
              millis(pause.duration()) + " ms",
              pause.skipped() ? "skipped" : "");
      case IterationEvent.Write write ->
          table.row(
              write.acknowledged() ? TextStyle.PLAIN : TextStyle.BAD,
              "write " + write.ledger(),
              "",
              write.id() + (write.acknowledged() ? " acknowledged" : " not acknowledged"));
      case IterationEvent.Count count ->
          table.row(TextStyle.PLAIN, "count " + count.name(), Formats.count(count.amount()), "");
      case IterationEvent.Value value ->
          table.row(
              TextStyle.PLAIN,
              "value " + value.name(),
              value.isShare()
                  ? String.valueOf(value.value() != 0)
                  : Formats.number(value.value(), 6),
              "");
      case IterationEvent.Connection connection ->
          table.row(
              connection.state() == IterationEvent.Connection.State.LOST
                  ? TextStyle.BAD
                  : TextStyle.PLAIN,
              kind(connection),
              "",
              connection.reason());
    }
  }

  private String mark(boolean succeeded) {
    return mark(succeeded ? StatusStyle.GOOD : StatusStyle.BAD);
  }

  private String mark(StatusStyle status) {
    return status == StatusStyle.BAD && !capabilities.unicode()
        ? TextStyle.BAD.on("FAILED", capabilities) // a log is searched for this word
        : TextStyle.of(status).on(AnswerText.mark(status, capabilities), capabilities);
  }

  private static String millis(Duration duration) {
    return Formats.threeDigits(duration.toNanos() / 1e6);
  }
}
