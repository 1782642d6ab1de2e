/**
 * The API for embedding Orca. {@link io.orcastrike.core.Orca} starts a leader, with in-process
 * drones or a swarm. It can also start a drone that joins a swarm.
 *
 * <pre>{@code
 * Run run = Orca.test(ShopTest::new)
 *     .drones(3)
 *     .parameter("rate", "200")
 *     .results(ResultFiles.in(folder))
 *     .start();
 * while (run.await(Duration.ofSeconds(1)).isEmpty()) {
 *   run.progress().ifPresent(progress -> show(progress.elapsed(), progress.iterationTotals()));
 * }
 * RunOutcome outcome = run.outcome();
 * if (!outcome.passed()) {
 *   alert(outcome.answer().firstLine(), outcome.answer().reasons());
 * }
 * }</pre>
 *
 * <p>From any thread, {@link io.orcastrike.core.Run#stop} ends a run early, with a full report up
 * to that point. A run's outcome is a value, not an exception. If a run cannot start at all, {@code
 * start} throws.
 *
 * <p>Runs and drones in one JVM share no state. All threads are daemon or virtual threads, and end
 * with their run or drone. To keep the JVM alive during a run, await the run. Nothing exits the
 * JVM, adds shutdown hooks, prints, or reads the environment. Logging goes to SLF4J.
 */
@NullMarked
package io.orcastrike.core;

import org.jspecify.annotations.NullMarked;
