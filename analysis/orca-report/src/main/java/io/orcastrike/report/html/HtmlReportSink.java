package io.orcastrike.report.html;

import io.orcastrike.api.Experimental;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.OutcomeSink;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Writes {@code report.html}: the result for people, as one page.
 *
 * <p>Used by one thread at a time.
 */
@Experimental
public final class HtmlReportSink implements OutcomeSink {
  private final Path folder;

  /** Creates a sink that writes into a folder, creating the folder if needed. */
  public HtmlReportSink(Path folder) {
    this.folder = folder;
  }

  @Override
  public String name() {
    return ReportPage.NAME;
  }

  @Override
  public void ended(RunReport report, Deliveries deliveries) throws IOException {
    ReportPage.of(Conclusion.of(report, deliveries)).writeTo(folder.resolve(ReportPage.NAME));
  }
}
