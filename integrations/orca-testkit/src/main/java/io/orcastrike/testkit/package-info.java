/**
 * Test support: assertions on runs, fakes, contract tests for SPI implementations, and a stub
 * server with known timings.
 */
@NullMarked
package io.orcastrike.testkit;

import org.jspecify.annotations.NullMarked;
