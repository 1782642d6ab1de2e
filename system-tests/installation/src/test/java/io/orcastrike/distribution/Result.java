package io.orcastrike.distribution;

/** The exit code and output of a program. */
record Result(int exitCode, String output) {}
