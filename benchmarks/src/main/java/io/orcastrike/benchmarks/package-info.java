/**
 * Measurements of Orca itself, run by hand; their figures are in docs/performance.md.
 *
 * <p>The package has more than 32 files, because {@code benchmarks/run NAME} finds every program
 * here. Each can be read alone.
 */
@NullMarked
package io.orcastrike.benchmarks;

import org.jspecify.annotations.NullMarked;
