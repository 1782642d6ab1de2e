/** A load test over a plain TCP socket, which sends a sentence and expects it back. */
@NullMarked
package io.orcastrike.samples.echo;

import org.jspecify.annotations.NullMarked;
