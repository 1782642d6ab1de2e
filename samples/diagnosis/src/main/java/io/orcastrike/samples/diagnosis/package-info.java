/** A Spring Boot application with five switchable faults, and its load test. */
@NullMarked
package io.orcastrike.samples.diagnosis;

import org.jspecify.annotations.NullMarked;
