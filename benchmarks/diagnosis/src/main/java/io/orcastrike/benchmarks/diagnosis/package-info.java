/** The load test of a Spring Boot application in which a fault can be planted. */
@NullMarked
package io.orcastrike.benchmarks.diagnosis;

import org.jspecify.annotations.NullMarked;
