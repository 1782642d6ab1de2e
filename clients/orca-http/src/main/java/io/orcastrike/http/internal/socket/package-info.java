/** TCP and TLS connections with a timeout on every operation. */
@NullMarked
package io.orcastrike.http.internal.socket;

import org.jspecify.annotations.NullMarked;
