/** Process concerns: exit codes, signals, logging and health. */
@NullMarked
package io.orcastrike.cli.process;

import org.jspecify.annotations.NullMarked;
