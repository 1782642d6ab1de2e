/** Limits the length of text that comes from tests, targets and drones. */
@NullMarked
package io.orcastrike.core.internal.text;

import org.jspecify.annotations.NullMarked;
