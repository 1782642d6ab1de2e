/**
 * The API for writing load tests. A {@link io.orcastrike.api.LoadTest} returns a {@link
 * io.orcastrike.api.Plan}, whose scenarios receive an {@link io.orcastrike.api.Iteration}. Needs
 * only the JDK.
 */
@NullMarked
package io.orcastrike.api;

import org.jspecify.annotations.NullMarked;
