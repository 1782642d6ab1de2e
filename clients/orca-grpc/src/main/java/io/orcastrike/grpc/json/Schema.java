package io.orcastrike.grpc.json;

import com.google.protobuf.AnyProto;
import com.google.protobuf.ApiProto;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.EmptyProto;
import com.google.protobuf.FieldMaskProto;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.SourceContextProto;
import com.google.protobuf.StructProto;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.TypeProto;
import com.google.protobuf.WrappersProto;
import com.google.protobuf.util.JsonFormat;
import io.orcastrike.api.UsageException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The methods and message types of a set of {@code .proto} files. A file that cannot be linked is
 * left out, since the test may not need it.
 *
 * <p>Immutable once created.
 */
final class Schema {
  private static final String ADVICE =
      "create a descriptor set with protoc --include_imports --descriptor_set_out=FILE";

  /** These replace a server's own copies, whose fields grpc-js renames. */
  private static final List<FileDescriptor> WELL_KNOWN =
      List.of(
          AnyProto.getDescriptor(),
          ApiProto.getDescriptor(),
          DescriptorProtos.getDescriptor(),
          DurationProto.getDescriptor(),
          EmptyProto.getDescriptor(),
          FieldMaskProto.getDescriptor(),
          SourceContextProto.getDescriptor(),
          StructProto.getDescriptor(),
          TimestampProto.getDescriptor(),
          TypeProto.getDescriptor(),
          WrappersProto.getDescriptor());

  private final String source;
  private final List<FileDescriptor> linked = new ArrayList<>();
  private final Map<String, MethodDescriptor> methods = new TreeMap<>();

  /** Why a file was left out, as the end of a message. */
  private String problem = "";

  /**
   * Links the files.
   *
   * @param source where they are from, for errors
   * @throws IOException if they have no method
   */
  Schema(Collection<FileDescriptorProto> files, String source) throws IOException {
    this.source = source;
    List<FileDescriptorProto> pending = new ArrayList<>(files);
    pending.removeIf(file -> file.getPackage().equals("google.protobuf"));
    while (pending.removeIf(this::link)) { // in rounds, since the files come in any order
      problem = "";
    }
    if (methods.isEmpty()) {
      throw new IOException("no gRPC service in " + source + problem);
    }
  }

  static Schema read(InputStream descriptorSet, String name) throws IOException {
    try {
      return new Schema(FileDescriptorSet.parseFrom(descriptorSet).getFileList(), name);
    } catch (InvalidProtocolBufferException e) {
      throw new IOException(name + " is not a descriptor set; " + ADVICE, e);
    }
  }

  /** Returns false if the file is invalid, or needs a type that has not been linked. */
  private boolean link(FileDescriptorProto file) {
    String name = file.getName();
    // grpc-js declares no imports. A missing one does no harm if it only defines options.
    List<String> declared = file.getDependencyList();
    List<FileDescriptor> imports = new ArrayList<>(WELL_KNOWN);
    linked.stream()
        .filter(each -> declared.isEmpty() || declared.contains(each.getName()))
        .forEach(imports::add);
    try {
      FileDescriptor built = FileDescriptor.buildFrom(file, imports.toArray(FileDescriptor[]::new));
      linked.add(built);
      for (ServiceDescriptor service : built.getServices()) {
        for (MethodDescriptor method : service.getMethods()) {
          methods.put(service.getFullName() + "/" + method.getName(), method);
        }
      }
      return true;
    } catch (DescriptorValidationException e) {
      problem = "; cannot use %s (%s); %s".formatted(name, e.getMessage(), ADVICE);
      return false;
    }
  }

  /** Returns the types that an {@code Any} may hold. */
  JsonFormat.TypeRegistry types() {
    JsonFormat.TypeRegistry.Builder types = JsonFormat.TypeRegistry.newBuilder();
    Stream.concat(WELL_KNOWN.stream(), linked.stream())
        .forEach(file -> types.add(file.getMessageTypes()));
    return types.build();
  }

  /** Returns a method, or throws a {@link UsageException} that lists the choices. */
  MethodDescriptor method(String name) {
    MethodDescriptor method = methods.get(name);
    if (method != null) {
      return method;
    }
    String service = name.substring(0, name.indexOf('/') + 1);
    List<String> siblings =
        methods.keySet().stream().filter(each -> each.startsWith(service)).toList();
    String choices = String.join(", ", siblings.isEmpty() ? methods.keySet() : siblings);
    throw new UsageException(
        "no method %s in %s%s; known methods: %s".formatted(name, source, problem, choices));
  }
}
