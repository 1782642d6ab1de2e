/** The drones' metric snapshots, their aggregation at the leader, and threshold evaluation. */
@NullMarked
package io.orcastrike.core.metrics;

import org.jspecify.annotations.NullMarked;
