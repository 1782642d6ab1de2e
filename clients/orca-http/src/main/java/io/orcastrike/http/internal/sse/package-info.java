/** Parsing and background reading of server-sent events. */
@NullMarked
package io.orcastrike.http.internal.sse;

import org.jspecify.annotations.NullMarked;
