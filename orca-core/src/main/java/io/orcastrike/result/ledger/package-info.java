/** How the writes of a run compare with what the system under test has stored. */
@NullMarked
package io.orcastrike.result.ledger;

import org.jspecify.annotations.NullMarked;
