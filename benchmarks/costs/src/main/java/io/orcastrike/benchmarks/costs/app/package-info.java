/** A store with JPA, a cache and a downstream service. */
@NullMarked
package io.orcastrike.benchmarks.costs.app;

import org.jspecify.annotations.NullMarked;
