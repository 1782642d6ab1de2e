package io.orcastrike.core.internal.verdict;

import io.orcastrike.result.Notice;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import java.util.List;

/**
 * The verdict of a run, with what it rests on.
 *
 * @param reasons why it did not pass, and the warnings that belong beside the verdict
 * @param invalid why the load differed from the plan
 */
public record Evaluation(
    Verdict verdict,
    Validity validity,
    List<Notice> reasons,
    List<String> invalid,
    List<ThresholdResult> thresholds,
    List<Notice> warnings) {}
