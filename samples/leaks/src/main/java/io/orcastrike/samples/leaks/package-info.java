/** An application that gives customers each other's data, and a load test that finds it out. */
@NullMarked
package io.orcastrike.samples.leaks;

import org.jspecify.annotations.NullMarked;
