/**
 * The command line: the only place that knows streams, the environment and exit codes.
 *
 * <p>{@link io.orcastrike.cli.Main} is the whole API of this module. The types of its subpackages
 * are public only for each other, and may change in any release.
 */
@NullMarked
package io.orcastrike.cli;

import org.jspecify.annotations.NullMarked;
