/** TLS providers, trusted certificates and client keys. */
@NullMarked
package io.orcastrike.http.internal.tls;

import org.jspecify.annotations.NullMarked;
