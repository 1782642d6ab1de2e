/** Keeps access tokens, and renews them. */
@NullMarked
package io.orcastrike.http.internal.token;

import org.jspecify.annotations.NullMarked;
