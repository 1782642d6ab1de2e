/**
 * HTTP/2 for orca-http, which finds it as a service. Users block on their own threads, while
 * Netty's codec runs on a few event loops.
 */
@NullMarked
package io.orcastrike.http2.internal;

import org.jspecify.annotations.NullMarked;
