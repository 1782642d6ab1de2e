/** The load test of a Spring Boot application in which a fault can be planted. */
@NullMarked
package io.orcastrike.samples.diagnosis;

import org.jspecify.annotations.NullMarked;
