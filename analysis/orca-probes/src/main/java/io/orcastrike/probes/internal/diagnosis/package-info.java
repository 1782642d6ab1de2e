/** Finds out why a run was slow, from the series, thread dumps and statements of its probes. */
@NullMarked
package io.orcastrike.probes.internal.diagnosis;

import org.jspecify.annotations.NullMarked;
