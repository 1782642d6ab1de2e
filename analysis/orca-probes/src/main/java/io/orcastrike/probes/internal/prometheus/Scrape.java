package io.orcastrike.probes.internal.prometheus;

import java.time.Duration;
import java.time.Instant;

/**
 * A page, which the target has read at some time between the request and the response.
 *
 * @param time when the response began to arrive
 * @param latency how long that was after the request
 */
record Scrape(MetricsPage page, Instant time, Duration latency) {}
