/**
 * The API for writing load tests. A {@link io.orcastrike.api.LoadTest} returns a {@link
 * io.orcastrike.api.Plan}, whose scenarios receive an {@link io.orcastrike.api.Iteration}. Needs
 * only the JDK.
 *
 * <p>Create the parts of a plan with their factory methods and builders. The constructors of their
 * records are {@link io.orcastrike.api.Experimental}.
 */
@NullMarked
package io.orcastrike.api;

import org.jspecify.annotations.NullMarked;
