package io.orcastrike.core.internal.profile;

import java.util.Map;

/**
 * The request threads of a JVM at one instant.
 *
 * @param threads how many there were of each
 * @param fullPool the number of threads that can run requests, if all of them were busy; else 0
 */
public record ThreadDump(Map<SampledThread, Integer> threads, int fullPool) {}
