package io.orcastrike.core.internal.verdict;

import io.orcastrike.result.Fault;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import java.util.List;

/**
 * The verdict of a run, with what it rests on.
 *
 * @param faults all that went wrong, the most important first
 */
public record Evaluation(
    Verdict verdict, Validity validity, List<Fault> faults, List<ThresholdResult> thresholds) {}
