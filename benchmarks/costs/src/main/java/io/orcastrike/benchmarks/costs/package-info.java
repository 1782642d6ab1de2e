/** The load test of a Spring Boot application in which a change can be planted. */
@NullMarked
package io.orcastrike.benchmarks.costs;

import org.jspecify.annotations.NullMarked;
