/** The application's own code, whose methods a finding should name. */
@NullMarked
package io.orcastrike.benchmarks.diagnosis.app;

import org.jspecify.annotations.NullMarked;
