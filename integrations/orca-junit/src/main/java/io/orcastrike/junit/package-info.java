/** Runs load tests as JUnit tests, with an annotation, external settings and saved reports. */
@NullMarked
package io.orcastrike.junit;

import org.jspecify.annotations.NullMarked;
