/**
 * The records that implement the interfaces of {@link io.orcastrike.result}, and their builders.
 * Only Orca's own modules see them, so a record can gain a component without breaking a user.
 */
@NullMarked
@RecordBuilder.Include(value = IterationTotals.class, packagePattern = "@")
package io.orcastrike.result.internal;

import io.orcastrike.result.IterationTotals;
import io.soabase.recordbuilder.core.RecordBuilder;
import org.jspecify.annotations.NullMarked;
