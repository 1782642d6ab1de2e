/** What probes measured of the system under test, and what coincided with its slowness. */
@NullMarked
package io.orcastrike.result.probe;

import org.jspecify.annotations.NullMarked;
