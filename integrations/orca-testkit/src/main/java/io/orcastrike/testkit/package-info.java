/** Test support: assertions on runs, fakes, and contract tests for SPI implementations. */
@NullMarked
package io.orcastrike.testkit;

import org.jspecify.annotations.NullMarked;
