/** A request and its reply as values, and how messages quote them. */
@NullMarked
package io.orcastrike.http.internal.exchange;

import org.jspecify.annotations.NullMarked;
