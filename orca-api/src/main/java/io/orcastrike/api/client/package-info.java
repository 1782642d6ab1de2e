/**
 * The API for writing protocol clients, reached through {@link
 * io.orcastrike.api.Iteration#forClient()} and {@link io.orcastrike.api.DroneContext#forClient()}.
 * A test that uses existing clients does not need it.
 */
@NullMarked
package io.orcastrike.api.client;

import org.jspecify.annotations.NullMarked;
