package io.orcastrike.core.internal.profile;

import java.util.Map;

/**
 * The request threads of a JVM at one instant.
 *
 * @param threads how many there were of each
 * @param fullPool the number of threads that can run requests, if all of them were busy; else 0
 * @param blocksEventLoop whether a request was on an event loop, which serves many connections
 */
public record ThreadDump(
    Map<SampledThread, Integer> threads, int fullPool, boolean blocksEventLoop) {}
