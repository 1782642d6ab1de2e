/** Records what iterations measure, on the drone. */
@NullMarked
package io.orcastrike.core.internal.recorder;

import org.jspecify.annotations.NullMarked;
