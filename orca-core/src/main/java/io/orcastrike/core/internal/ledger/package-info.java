/** Records writes on a drone, merges them at the leader, and compares them with a reader's ids. */
@NullMarked
package io.orcastrike.core.internal.ledger;

import org.jspecify.annotations.NullMarked;
