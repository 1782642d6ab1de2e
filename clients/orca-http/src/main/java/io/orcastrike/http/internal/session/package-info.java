/** The state of a client and its users, and the sending of a user's request. */
@NullMarked
package io.orcastrike.http.internal.session;

import org.jspecify.annotations.NullMarked;
