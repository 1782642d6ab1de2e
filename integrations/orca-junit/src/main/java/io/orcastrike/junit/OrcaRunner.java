package io.orcastrike.junit;

import io.orcastrike.api.Experimental;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Run;
import io.orcastrike.core.internal.settings.TestEnvironment;
import io.orcastrike.core.internal.text.ForeignText;
import io.orcastrike.report.Baseline;
import io.orcastrike.report.CapacityFinder;
import io.orcastrike.report.OldBuild;
import io.orcastrike.report.ResultFiles;
import io.orcastrike.report.ResultFolder;
import io.orcastrike.report.TextSummary;
import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.report.capacity.CapacityResult;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.internal.file.SummaryMarkdown;
import io.orcastrike.report.internal.html.ReportPage;
import io.orcastrike.result.Answer;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.TestNotFoundException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.AssertionFailedError;

/**
 * Runs load tests that a JUnit test configures in code, with the same settings, report files and
 * rules as {@link OrcaTest}. Any test that uses {@link OrcaExtension} can take it as a parameter.
 *
 * <pre>{@code
 * @ExtendWith(OrcaExtension.class)
 * class ShopLoadTest {
 *   @Test
 *   void keepsItsThresholds(OrcaRunner orca) throws Exception {
 *     orca.run(Orca.test(ShopTest::new).drones(3).parameter("port", port));
 *   }
 * }
 * }</pre>
 *
 * <p>If JUnit runs tests in parallel, a run or a search first waits for those of other tests. That
 * wait counts toward the test's time-out.
 *
 * <p>Safe for use by many threads.
 */
public final class OrcaRunner {
  private static final String PAGE = ReportPage.NAME;

  private final ExtensionSettings settings;
  private final TestEnvironment environment;
  private final ReportFolders folders;
  private final Turns turns;
  private final ExtensionContext context;
  private final List<Path> pages = new CopyOnWriteArrayList<>();

  OrcaRunner(
      ExtensionSettings settings,
      TestEnvironment environment,
      ReportFolders folders,
      Turns turns,
      ExtensionContext context) {
    this.settings = settings;
    this.environment = environment;
    this.folders = folders;
    this.turns = turns;
    this.context = context;
  }

  /**
   * Tells whether this is smoke mode, in which runs are too short and small for meaningful figures.
   */
  public boolean isSmoke() {
    return settings.smoke();
  }

  /**
   * Runs a load test to its end, and prints a summary. The run must pass; a {@linkplain
   * Orca.Builder#smoke smoke run} only has to work. External parameters override those given here,
   * and so do scale and duration of a smoke run. Secrets that the builder has no source for come
   * from the environment. If {@code orca.baseline} is set, the run must also pass that baseline,
   * and {@code orca.against.NAME} makes it a {@linkplain #runAgainst pair}. If the builder has
   * {@link ResultFiles} of its own, they take the place of those in {@code orca.out}. The builder
   * is not changed.
   *
   * @throws AssertionError if the run does not pass, its deliveries {@linkplain Deliveries#failed
   *     failed}, or there is no such test
   * @throws IllegalStateException if both the builder and the settings have a baseline
   * @throws InterruptedException if the calling thread is interrupted, as time-outs do
   */
  public RunReport run(Orca.Builder asked) throws InterruptedException {
    return run(asked, Verdict.PASSED);
  }

  /**
   * Like {@link #run(Orca.Builder)}, but expects the given {@linkplain Deliveries#outcome outcome}.
   * If that depends on the figures, as {@link Verdict#FAILED} does, a smoke run that works is
   * accepted too. {@link Verdict#SMOKE_BROKEN} counts as {@code FAILED}.
   */
  public RunReport run(Orca.Builder asked, Verdict expected) throws InterruptedException {
    return run(asked, expected, Map.of());
  }

  /**
   * Like {@link #run(Orca.Builder)}, but also runs the test against an {@link OldBuild}, at the
   * same time. The new build must be no worse. A smoke run calls only the new build.
   *
   * @param oldBuild the parameters that select the old build; external ones override them
   * @return the report of the new build's run
   * @throws IllegalArgumentException if there are no such parameters, or the run has a swarm, a
   *     probe, a disruption or a baseline
   */
  @Experimental
  public RunReport runAgainst(Orca.Builder asked, Map<String, String> oldBuild)
      throws InterruptedException {
    if (oldBuild.isEmpty()) {
      throw new IllegalArgumentException("oldBuild must not be empty");
    }
    return run(asked, Verdict.PASSED, oldBuild);
  }

  private RunReport run(Orca.Builder asked, Verdict expected, Map<String, String> against)
      throws InterruptedException {
    Optional<Baseline> baseline = settings.baseline().filter(_ -> expected == Verdict.PASSED);
    Optional<OldBuild> given = settings.oldBuild(against);
    Optional<OldBuild> old = given.filter(_ -> expected == Verdict.PASSED);
    if (settings.accepts() && settings.baseline().isEmpty() && given.isEmpty()) {
      warn("orca.baselineAccept applies only with orca.baseline, orca.against.NAME or runAgainst");
    }
    Orca.Builder run = configure(asked);
    if (settings.smoke()) {
      run.smoke(settings.failures()).scale(settings.scale()).maxDuration(settings.duration());
    }
    Optional<Path> own = run.results().isEmpty() ? Optional.of(nextFolder()) : Optional.empty();
    ResultFiles plain = own.map(ResultFiles::in).orElseGet(() -> files(asked));
    ResultFiles stored = isSmoke() ? plain : baseline.map(plain::against).orElse(plain);
    ResultFiles files = isSmoke() ? plain : old.map(stored::against).orElse(stored);
    Run ended;
    String link;
    turns.take(this);
    try (ResultFolder _ = own.map(ResultFolder::claim).orElse(null)) {
      try {
        ended = LoadTestRunner.runToEnd(run.results(files));
      } finally {
        link =
            files.written().stream()
                .filter(it -> it.endsWith(PAGE))
                .map(this::publish)
                .findAny()
                .orElse("");
      }
    } finally {
      turns.release();
    }
    RunReport report = ended.await();
    Deliveries deliveries = ended.deliveries();
    Conclusion conclusion = files.conclusion(report, deliveries);
    if (expected == Verdict.PASSED) {
      addToJob(() -> SummaryMarkdown.text(conclusion));
    }
    if (isSmoke() && (baseline.isPresent() || !settings.against().isEmpty())) {
      String warning =
          "a smoke run is not compared with the %s: pass -Dorca.smoke=false"
              .formatted(baseline.isPresent() ? "baseline" : "old build");
      warn(warning);
      addToJob(() -> "⚠️ " + warning + "\n");
    }
    if (isGoodSmokeRun(conclusion.runOutcome(), expected)) {
      // The report matters only if the test fails, and the error then links to it.
      Answer answer = ended.outcome().answer();
      print(answer.firstLine());
      answer.warnings().forEach(OrcaRunner::warn);
      return report;
    }
    print(expect(expected, conclusion) + link);
    return report;
  }

  private static ResultFiles files(Orca.Builder asked) {
    if (asked.results().orElseThrow() instanceof ResultFiles files) {
      return files;
    }
    throw new IllegalArgumentException(
        "OrcaRunner supports only ResultFiles as a store; use LoadTestRunner for others");
  }

  /** Returns the run's answer, or throws an AssertionError with it if the verdict is unexpected. */
  static String expect(Verdict expected, Conclusion conclusion) {
    String answer = LoadTestRunner.answer(conclusion);
    if (expected == Verdict.PASSED ? !conclusion.passed() : conclusion.runOutcome() != expected) {
      // withPlaces adds the link
      throw new AssertionError(
          expected == Verdict.PASSED
              ? answer
              : "expected the verdict to be %s, but it was:\n%s".formatted(expected, answer));
    }
    return answer;
  }

  private static void addToJob(Supplier<String> markdown) {
    SummaryMarkdown.appendToJob(System.getenv(), markdown, OrcaRunner::warn);
  }

  /**
   * Finds the highest arrival rate or number of users at which a load test meets its thresholds,
   * and prints it. In place of a search, smoke mode does one smoke run and then skips the rest of
   * the JUnit test.
   *
   * @param runs returns a new builder for each trial
   * @param options configures the search
   * @return the capacity, whose {@link Capacity#low()} is present
   * @throws AssertionError if the search does not pass, or there is no such test
   * @throws InterruptedException if the calling thread is interrupted, as time-outs do
   */
  @Experimental
  public Capacity findCapacity(
      Supplier<Orca.Builder> runs, Consumer<CapacityFinder.Builder> options)
      throws InterruptedException {
    if (isSmoke()) {
      run(runs.get());
      return Assumptions.abort("the smoke run worked; a capacity search needs -Dorca.smoke=false");
    }
    Path folder = nextFolder();
    ResultFolder.clear(folder);
    CapacityFinder.Builder search = CapacityFinder.of(() -> configure(runs.get()));
    options.accept(search);
    CapacityResult result;
    turns.take(this);
    try (ShutdownGuard guard = new ShutdownGuard()) {
      CapacityFinder finder = search.folder(folder).build();
      guard.endWith(finder::terminate, finder::abort);
      result =
          finder.find(
              new CapacityFinder.Listener() {
                @Override
                public void planned(String trialTime) {
                  print(trialTime);
                  finder.warnings().forEach(OrcaRunner::warn);
                }
              });
    } catch (TestNotFoundException e) {
      throw new AssertionError(e.getMessage(), e);
    } finally {
      turns.release();
    }
    String link = publish(folder.resolve(PAGE));
    String text = TextSummary.of(result).brief().stripTrailing();
    if (result.verdict() != Verdict.PASSED) {
      throw new AssertionError(text);
    }
    print(text + link);
    return result.capacity();
  }

  private Path nextFolder() {
    return folders.next(
        settings.reports(),
        context.getRequiredTestClass().getName(),
        context.getRequiredTestMethod().getName());
  }

  private Orca.Builder configure(Orca.Builder asked) {
    Orca.Builder run = LoadTestRunner.underJUnit(asked);
    settings.lag().ifPresent(run::maxLag);
    return run.parameters(settings.parameters()).secrets(environment);
  }

  /** Publishes the report, and returns the line that points to it; empty if there is none. */
  private String publish(Path file) {
    Path page = file.toAbsolutePath();
    if (Files.exists(page)) {
      pages.add(page);
      context.publishReportEntry(
          settings.smoke()
              ? Map.of("orca.report", page.toUri().toString(), "orca.smoke", "true")
              : Map.of("orca.report", page.toUri().toString()));
      return link(page);
    }
    return "";
  }

  private static String link(Path page) {
    return "\n  Report   " + page.toUri();
  }

  /** Tells whether a smoke run came as close to the expected verdict as a smoke run can. */
  private static boolean isGoodSmokeRun(Verdict outcome, Verdict expected) {
    return (outcome == Verdict.SMOKE_OK
            && expected.reachedEnd()
            && expected != Verdict.SMOKE_BROKEN)
        || (outcome == Verdict.SMOKE_BROKEN && expected == Verdict.FAILED);
  }

  private static void print(String text) {
    System.out.println(ForeignText.inert(text));
  }

  static void warn(String warning) {
    print("warning: " + warning);
  }

  /** Returns an error that also gives the location of the reports. */
  AssertionError withPlaces(AssertionError error) {
    StringBuilder message =
        new StringBuilder(ForeignText.inert(String.valueOf(error.getMessage())));
    pages.forEach(page -> message.append(link(page)));
    return switch (error) {
      case AssertionFailedError failed when error.getClass() == AssertionFailedError.class ->
          inPlaceOf(
              error,
              new AssertionFailedError(
                  message.toString(), failed.getExpected(), failed.getActual(), failed.getCause()));
      case AssertionError any when error.getClass() == AssertionError.class ->
          inPlaceOf(error, new AssertionError(message.toString(), any.getCause()));
      case AssertionError other -> other; // e.g. multiple failures, which a tool may inspect
    };
  }

  private static AssertionError inPlaceOf(AssertionError error, AssertionError replacement) {
    replacement.setStackTrace(error.getStackTrace());
    for (Throwable suppressed : error.getSuppressed()) {
      replacement.addSuppressed(suppressed);
    }
    return replacement;
  }
}
