/**
 * gRPC calls with JSON, without generated stubs. Start with {@link
 * io.orcastrike.grpc.json.JsonStub}.
 *
 * <p>Only this package needs {@code orca-http} and {@code io.grpc:grpc-services}, which brings
 * Protocol Buffers.
 */
@NullMarked
package io.orcastrike.grpc.json;

import org.jspecify.annotations.NullMarked;
