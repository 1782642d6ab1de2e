/** The drones' metric snapshots, and their aggregation at the leader. */
@NullMarked
package io.orcastrike.core.internal.metrics;

import org.jspecify.annotations.NullMarked;
