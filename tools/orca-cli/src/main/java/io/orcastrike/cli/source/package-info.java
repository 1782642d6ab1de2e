/** Resolves the TEST argument of the command line, and loads the test. */
@NullMarked
package io.orcastrike.cli.source;

import org.jspecify.annotations.NullMarked;
