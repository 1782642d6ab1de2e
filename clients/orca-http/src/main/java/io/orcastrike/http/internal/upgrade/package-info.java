/** Lets another module take over the connection of a call. */
@NullMarked
package io.orcastrike.http.internal.upgrade;

import org.jspecify.annotations.NullMarked;
