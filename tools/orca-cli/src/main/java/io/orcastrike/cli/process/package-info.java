/** What the program does as a process: exit codes, signals, logging, health. */
@NullMarked
package io.orcastrike.cli.process;

import org.jspecify.annotations.NullMarked;
