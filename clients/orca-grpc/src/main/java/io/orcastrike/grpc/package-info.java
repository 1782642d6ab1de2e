/**
 * gRPC calls as timed steps, with your own stubs and version of grpc-java. Start with {@link
 * io.orcastrike.grpc.GrpcClient}.
 */
@NullMarked
package io.orcastrike.grpc;

import org.jspecify.annotations.NullMarked;
