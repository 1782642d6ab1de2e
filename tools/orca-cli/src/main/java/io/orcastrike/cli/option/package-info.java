/** Options: flags, their values in the environment and in a file, and how they are read. */
@NullMarked
package io.orcastrike.cli.option;

import org.jspecify.annotations.NullMarked;
