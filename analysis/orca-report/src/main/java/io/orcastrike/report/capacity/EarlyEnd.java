package io.orcastrike.report.capacity;

import io.orcastrike.api.Experimental;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.util.Optional;

/**
 * A run that did not count as a trial, and so ended a search.
 *
 * <p>Immutable.
 *
 * @param run the run's report, with its own verdict
 * @param verdict the verdict that the search gets from it
 * @param reason why the run did not count
 */
@Experimental
public record EarlyEnd(RunReport run, Verdict verdict, Optional<String> reason) {}
