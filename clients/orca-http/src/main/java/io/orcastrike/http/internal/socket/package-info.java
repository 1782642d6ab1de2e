/** TCP and TLS connections whose every operation has a timeout. */
@NullMarked
package io.orcastrike.http.internal.socket;

import org.jspecify.annotations.NullMarked;
