/** A user's cookies. */
@NullMarked
package io.orcastrike.http.internal.cookie;

import org.jspecify.annotations.NullMarked;
