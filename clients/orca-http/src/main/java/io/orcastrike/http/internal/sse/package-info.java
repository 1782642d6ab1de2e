/** Server-sent events: parsing, reading in the background, and reconnecting. */
@NullMarked
package io.orcastrike.http.internal.sse;

import org.jspecify.annotations.NullMarked;
