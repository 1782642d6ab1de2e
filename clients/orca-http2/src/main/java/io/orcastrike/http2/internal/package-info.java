/**
 * HTTP/2 for orca-http, which finds it as a service, and the frames of orca-websocket. Users block
 * on their own threads, while Netty's codecs run on a few event loops.
 */
@NullMarked
package io.orcastrike.http2.internal;

import org.jspecify.annotations.NullMarked;
