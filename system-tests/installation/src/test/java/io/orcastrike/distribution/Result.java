package io.orcastrike.distribution;

/** What came of a program. */
record Result(int exitCode, String output) {}
