package io.orcastrike.grpc.json;

import io.grpc.Channel;
import io.orcastrike.api.Experimental;
import io.orcastrike.api.UsageException;
import io.orcastrike.grpc.GrpcClient;
import io.orcastrike.http.JsonText;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/**
 * Calls unary methods by name, with messages in the <a
 * href="https://protobuf.dev/programming-guides/json/">JSON form</a> of Protocol Buffers. Create it
 * in {@code prepare}.
 *
 * <pre>{@code
 * shop = JsonStub.fromReflection(grpc);
 *
 * JsonText order = shop.call(grpc.channel(it), "shop.Shop/Order", Map.of("item", "tea"));
 * long id = order.json("/id", long.class);
 * }</pre>
 *
 * <p>Safe for use by many threads.
 */
@Experimental
public final class JsonStub {
  private final JsonMethods methods;

  private JsonStub(Schema schema) {
    this.methods = new JsonMethods(schema);
  }

  /**
   * Asks the server for its services, by version v1 or v1alpha of server reflection.
   *
   * @param types the full names of messages that occur in an {@code Any}, if the services' files do
   *     not import them
   * @throws IOException if the server cannot be asked, or describes no service
   */
  public static JsonStub fromReflection(GrpcClient client, String... types) throws IOException {
    requireLibraries();
    return new JsonStub(new Reflection(client.unmeasured()).schema(List.of(types)));
  }

  /**
   * Reads the services from the output of {@code protoc --include_imports --descriptor_set_out}.
   *
   * @param resource a file next to the test's source, or on its class path
   * @throws IOException if it is missing, is no descriptor set, or describes no service
   */
  public static JsonStub fromDescriptorSet(String resource) throws IOException {
    requireLibraries();
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    try (InputStream in = loader.getResourceAsStream(resource)) {
      if (in == null) {
        throw new FileNotFoundException(
            "descriptor set %s not found; name it in a //FILES line, or put it in src/main/resources"
                .formatted(resource));
      }
      return new JsonStub(Schema.read(in, resource));
    }
  }

  /** This class uses none of their types, so that it loads without them. */
  private static void requireLibraries() {
    try {
      Class.forName("com.google.protobuf.util.JsonFormat");
      Class.forName("io.grpc.reflection.v1.ServerReflectionGrpc");
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(
          "JsonStub needs io.grpc:grpc-services; add it to the test's dependencies", e);
    }
  }

  /**
   * Makes a call, as a blocking stub does. Converting from and to JSON is not part of its step.
   *
   * @param channel from {@link GrpcClient#channel}
   * @param method such as {@code shop.Shop/Order}
   * @param request JSON as a string, or an object to write as JSON, such as a map or a record
   * @return the reply, with names in lowerCamelCase. It includes zeros, empty strings and empty
   *     lists, but no optional field or message that is not set. A pointer into it may also use the
   *     names of the {@code .proto} file, and throws {@link UsageException} for a field that the
   *     type lacks
   * @throws UsageException if the method is unknown or streams, or a field is unknown
   * @throws IllegalArgumentException if the request is not JSON, or a value does not fit its field
   * @throws io.grpc.StatusRuntimeException unless the status is OK
   */
  public JsonText call(Channel channel, String method, Object request) {
    return methods.call(channel, method, request);
  }
}
