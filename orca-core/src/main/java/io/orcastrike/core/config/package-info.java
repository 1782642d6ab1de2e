/** The settings of runs, swarms and drones. */
@NullMarked
package io.orcastrike.core.config;

import org.jspecify.annotations.NullMarked;
