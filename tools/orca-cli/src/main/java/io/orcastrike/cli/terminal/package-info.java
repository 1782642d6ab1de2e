/** Everything that is printed. */
@NullMarked
package io.orcastrike.cli.terminal;

import org.jspecify.annotations.NullMarked;
