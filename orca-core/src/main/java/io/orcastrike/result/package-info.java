/**
 * The results of a run, for sinks and embedding programs. All results are immutable and have value
 * equality. What was not measured is an empty optional value, never 0.
 *
 * <p>A result that later versions may extend is an interface, such as {@link
 * io.orcastrike.result.RunReport}. Only Orca implements these interfaces; for tests, orca-testkit
 * builds reports. Later versions add only default methods to them. A value that is complete as it
 * is, such as a key or a point, is a record.
 */
@NullMarked
package io.orcastrike.result;

import org.jspecify.annotations.NullMarked;
