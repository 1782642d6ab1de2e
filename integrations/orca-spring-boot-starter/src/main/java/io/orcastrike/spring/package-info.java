/**
 * Runs load tests from a Spring Boot application. Inject {@link io.orcastrike.spring.OrcaRuns}, and
 * configure it with the properties under {@code orca}.
 */
@NullMarked
package io.orcastrike.spring;

import org.jspecify.annotations.NullMarked;
