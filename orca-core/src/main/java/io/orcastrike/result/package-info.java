/** The results of a run as plain immutable data, for sinks and embedding programs. */
@NullMarked
package io.orcastrike.result;

import org.jspecify.annotations.NullMarked;
