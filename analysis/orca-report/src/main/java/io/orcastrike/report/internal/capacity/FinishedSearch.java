package io.orcastrike.report.internal.capacity;

import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.report.capacity.CapacityResult;
import io.orcastrike.report.capacity.EarlyEnd;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The implementation of {@link CapacityResult}.
 *
 * @param search its settings and findings, as in {@code capacity.json}
 * @param runs the runs that explain it
 */
public record FinishedSearch(
    CapacitySearchResult search,
    Verdict verdict,
    DecidingRuns runs,
    List<Path> files,
    List<String> warnings)
    implements CapacityResult {
  public FinishedSearch {
    files = List.copyOf(files);
    warnings = List.copyOf(warnings);
  }

  @Override
  public Capacity capacity() {
    return search.capacity();
  }

  @Override
  public Optional<RunReport> best() {
    return runs.best().map(DecidingRuns.TrialRun::report);
  }

  @Override
  public Optional<RunReport> lowestFailure() {
    return runs.lowestFailure().map(DecidingRuns.TrialRun::report);
  }

  @Override
  public Optional<EarlyEnd> earlyEnd() {
    return runs.earlyEnd();
  }
}
