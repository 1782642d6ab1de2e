/** What a client and its users keep, and how one request of a user is sent. */
@NullMarked
package io.orcastrike.http.internal.session;

import org.jspecify.annotations.NullMarked;
