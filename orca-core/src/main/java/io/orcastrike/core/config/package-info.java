/** The settings of runs, swarms and drones, and the commands that steer a run. */
@NullMarked
package io.orcastrike.core.config;

import org.jspecify.annotations.NullMarked;
