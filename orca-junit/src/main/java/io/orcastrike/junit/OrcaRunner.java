package io.orcastrike.junit;

import io.orcastrike.core.Orca;
import io.orcastrike.core.TestEnvironment;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.report.file.SummaryMarkdown;
import io.orcastrike.report.html.HtmlReportSink;
import io.orcastrike.report.html.ReportPage;
import io.orcastrike.result.RunReport;
import io.orcastrike.testkit.OrcaAssertions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.AssertionFailedError;

/**
 * Runs load tests that a JUnit test configures in code, with the same settings and report files as
 * {@link OrcaTest}. Any test that uses {@link OrcaExtension} can take it as a parameter.
 *
 * <pre>{@code
 * @ExtendWith(OrcaExtension.class)
 * class ShopLoadTest {
 *   @Test
 *   void survivesAStall(OrcaRunner orca) throws Exception {
 *     RunReport report = orca.run(Orca.test(ShopTest::new).drones(3).parameter("stall", "2s"));
 *     assertThat(report).doesNotHaveVerdict(Verdict.INVALID);
 *   }
 * }
 * }</pre>
 *
 * <p>Safe for use by many threads.
 */
public final class OrcaRunner {
  private static final String PAGE = ReportPage.NAME;

  private final ExtensionSettings settings;
  private final TestEnvironment environment;
  private final ReportFolders folders;
  private final ExtensionContext context;
  private final List<Path> pages = new CopyOnWriteArrayList<>();

  OrcaRunner(
      ExtensionSettings settings,
      TestEnvironment environment,
      ReportFolders folders,
      ExtensionContext context) {
    this.settings = settings;
    this.environment = environment;
    this.folders = folders;
    this.context = context;
  }

  /** Tells whether runs are short and small, so that their figures mean nothing. */
  public boolean isSmoke() {
    return settings.smoke();
  }

  /**
   * Runs a load test to its end, as {@link LoadTestRunner#run(Orca.Builder)} does. External
   * parameters override those given here, and so do scale and duration of a smoke run. Secrets that
   * the builder has no source for come from the environment. The verdict is left to the caller.
   *
   * @throws AssertionError if there is no such test
   * @throws InterruptedException if the calling thread is interrupted, as time-outs do
   */
  public RunReport run(Orca.Builder asked) throws InterruptedException {
    Path folder =
        folders.next(
            settings.reports(),
            context.getRequiredTestClass().getName(),
            context.getRequiredTestMethod().getName());
    asked.parameters(settings.parameters()).secrets(environment);
    settings.lag().ifPresent(asked::maxLag);
    if (settings.smoke()) {
      asked.scale(settings.scale()).maxDuration(settings.duration());
    }
    asked.sink(new ResultJson(folder)).sink(new SummaryMarkdown(folder));
    asked.sink(new HtmlReportSink(folder));
    long before = lastModified(folder);
    try {
      return LoadTestRunner.run(asked);
    } finally {
      publish(folder, before);
    }
  }

  /** Returns the report's timestamp, used to ignore a report left by an earlier build. */
  private static long lastModified(Path folder) {
    return folder.resolve(PAGE).toFile().lastModified();
  }

  private void publish(Path folder, long before) {
    Path page = folder.resolve(PAGE).toAbsolutePath();
    if (Files.exists(page) && lastModified(folder) != before) {
      pages.add(page);
      context.publishReportEntry(
          settings.smoke()
              ? Map.of("orca.report", page.toUri().toString(), "orca.smoke", "true")
              : Map.of("orca.report", page.toUri().toString()));
    }
  }

  /** Fails unless the run passed. A smoke run only has to work. */
  void assertPassed(RunReport report) {
    if (settings.smoke()) {
      OrcaAssertions.assertThat(report).works(settings.failures());
    } else {
      OrcaAssertions.assertThat(report).passed();
    }
  }

  /** Returns an error that also says where the reports are. */
  AssertionError withPlaces(AssertionError error) {
    StringBuilder message = new StringBuilder(String.valueOf(error.getMessage()));
    pages.forEach(page -> message.append("\n  report: ").append(page.toUri()));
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
