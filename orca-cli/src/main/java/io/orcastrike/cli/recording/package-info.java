/** Generates load tests from browser recordings. */
@NullMarked
package io.orcastrike.cli.recording;

import org.jspecify.annotations.NullMarked;
