/** The commands, one class each, and the classes that execute their runs. */
@NullMarked
package io.orcastrike.cli.command;

import org.jspecify.annotations.NullMarked;
