/** An order service on PostgreSQL, and a load test that finds lost and duplicated orders. */
@NullMarked
package io.orcastrike.samples.orders;

import org.jspecify.annotations.NullMarked;
