package io.orcastrike.core.internal.verdict;

import io.orcastrike.result.Fault;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import java.util.List;

/**
 * The verdict of a run, with what it rests on.
 *
 * @param faults why it did not pass, and then what deserves a warning
 */
public record Evaluation(
    Verdict verdict, Validity validity, List<Fault> faults, List<ThresholdResult> thresholds) {}
