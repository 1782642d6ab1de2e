/** Finds out what TEST on the command line means, and loads it. */
@NullMarked
package io.orcastrike.cli.source;

import org.jspecify.annotations.NullMarked;
