package io.orcastrike.core.internal.verdict;

/** The time between two whole seconds of a run. */
record Stretch(int from, int until) {}
