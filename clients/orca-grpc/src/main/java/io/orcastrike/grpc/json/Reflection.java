package io.orcastrike.grpc.json;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import io.grpc.reflection.v1.ServiceResponse;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;

/**
 * Fetches a server's files by server reflection.
 *
 * <p>Used by one thread, once.
 */
final class Reflection {
  private static final int MAX_BYTES = 32 << 20;

  private final Channel channel;
  private final String source;
  private final Map<String, FileDescriptorProto> files = new LinkedHashMap<>();
  private final SequencedSet<String> imports = new LinkedHashSet<>();
  private String version = "v1";
  private long bytes;

  Reflection(Channel channel) {
    this.channel = channel;
    this.source = "server reflection at " + channel.authority();
  }

  /** Returns the files of all services and of these types, with their imports. */
  Schema schema(List<String> types) throws IOException {
    for (ServiceResponse service :
        ask(request().setListServices("*")).getListServicesResponse().getServiceList()) {
      fetch(request().setFileContainingSymbol(service.getName()));
    }
    for (String type : types) {
      if (!fetch(request().setFileContainingSymbol(type))) {
        throw new IOException("no type %s in %s; use a descriptor set".formatted(type, source));
      }
    }
    while (!imports.isEmpty()) { // older servers send a file without its imports
      String name = imports.removeFirst();
      if (!files.containsKey(name)) {
        fetch(request().setFileByFilename(name));
      }
    }
    return new Schema(files.values(), source);
  }

  private static ServerReflectionRequest.Builder request() {
    return ServerReflectionRequest.newBuilder();
  }

  /** Returns false if the server has no such file. */
  private boolean fetch(ServerReflectionRequest.Builder request) throws IOException {
    List<ByteString> found = ask(request).getFileDescriptorResponse().getFileDescriptorProtoList();
    for (ByteString each : found) {
      FileDescriptorProto file = FileDescriptorProto.parseFrom(each);
      if (files.putIfAbsent(file.getName(), file) == null) {
        imports.addAll(file.getDependencyList());
        bytes += each.size();
      }
    }
    if (bytes > MAX_BYTES) {
      throw new IOException(source + " sent more than 32 MiB; use a descriptor set");
    }
    return !found.isEmpty();
  }

  /** Both versions have the same messages, and a stream with one question is a unary call. */
  private ServerReflectionResponse ask(ServerReflectionRequest.Builder request) throws IOException {
    var method =
        ServerReflectionGrpc.getServerReflectionInfoMethod().toBuilder()
            .setFullMethodName(
                "grpc.reflection." + version + ".ServerReflection/ServerReflectionInfo")
            .setType(MethodDescriptor.MethodType.UNARY)
            .build();
    try {
      return ClientCalls.blockingUnaryCall(channel, method, CallOptions.DEFAULT, request.build());
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
        Throwable reason = Objects.requireNonNullElse(e.getCause(), e);
        throw new IOException("server reflection failed: " + reason.getMessage(), reason);
      }
      if (version.equals("v1")) {
        version = "v1alpha";
        return ask(request);
      }
      throw new IOException("no " + source + "; enable it, or use JsonStub.fromDescriptorSet");
    }
  }
}
