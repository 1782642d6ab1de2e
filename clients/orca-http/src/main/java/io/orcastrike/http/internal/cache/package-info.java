/** A user's cache of page resources. */
@NullMarked
package io.orcastrike.http.internal.cache;

import org.jspecify.annotations.NullMarked;
