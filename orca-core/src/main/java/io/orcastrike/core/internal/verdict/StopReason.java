package io.orcastrike.core.internal.verdict;

import io.orcastrike.result.Verdict;

/**
 * The reason why a run ends early.
 *
 * @param verdict the resulting verdict
 * @param reason in plain words
 * @param interrupts whether running iterations are interrupted
 */
public record StopReason(Verdict verdict, String reason, boolean interrupts) {}
