package io.orcastrike.grpc.json;

import com.google.protobuf.Descriptors;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.orcastrike.api.UsageException;
import io.orcastrike.http.JsonCodec;
import io.orcastrike.http.JsonText;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Calls the methods of a schema, and converts their messages from and to JSON.
 *
 * <p>Safe for use by many threads.
 */
final class JsonMethods {
  private final JsonCodec objects = JsonCodec.builtIn();
  private final Schema schema;
  private final JsonFormat.TypeRegistry types;
  private final JsonFormat.Parser parser;
  private final JsonFormat.Printer printer;

  JsonMethods(Schema schema) {
    this.schema = schema;
    this.types = schema.types();
    this.parser = JsonFormat.parser().usingTypeRegistry(types);
    this.printer =
        JsonFormat.printer()
            .usingTypeRegistry(types)
            .includingDefaultValueFields()
            .omittingInsignificantWhitespace();
  }

  JsonText call(Channel channel, String name, Object request) {
    Descriptors.MethodDescriptor method = schema.method(name);
    if (method.isClientStreaming() || method.isServerStreaming()) {
      throw new UsageException(name + " is a streaming method, which needs generated stubs");
    }
    DynamicMessage message = parse(name, method.getInputType(), request);
    MethodDescriptor<DynamicMessage, DynamicMessage> unary =
        MethodDescriptor.newBuilder(
                marshaller(method.getInputType()), marshaller(method.getOutputType()))
            .setFullMethodName(name)
            .setType(MethodDescriptor.MethodType.UNARY)
            .build();
    return new Reply(ClientCalls.blockingUnaryCall(channel, unary, CallOptions.DEFAULT, message));
  }

  private static MethodDescriptor.Marshaller<DynamicMessage> marshaller(Descriptor type) {
    return ProtoUtils.marshaller(DynamicMessage.getDefaultInstance(type));
  }

  private DynamicMessage parse(String method, Descriptor type, Object request) {
    DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
    try {
      parser.merge(request instanceof String json ? json : objects.write(request), message);
      return message.build();
    } catch (IOException e) {
      String problem = "invalid request for %s: %s".formatted(method, e.getMessage());
      // A value may come from a response or a row, but a name is the test's own mistake.
      if (String.valueOf(e.getMessage()).startsWith("Cannot find field")) {
        throw new UsageException(problem + "; " + ReplyPointer.describeFields(type));
      }
      throw new IllegalArgumentException(problem, e);
    }
  }

  /** Converted on first use, since many tests look only at the status. */
  private final class Reply extends JsonText {
    private final DynamicMessage message;
    private volatile @Nullable String text;

    Reply(DynamicMessage message) {
      super(objects);
      this.message = message;
    }

    @Override
    public String text() {
      String json = text;
      if (json == null) {
        try {
          json = printer.print(message);
        } catch (InvalidProtocolBufferException e) {
          throw new IllegalStateException(
              ("cannot convert %s to JSON: %s; pass the type of an Any to fromReflection, or add"
                      + " its file to the descriptor set")
                  .formatted(message.getDescriptorForType().getFullName(), e.getMessage()),
              e);
        }
        text = json;
      }
      return json;
    }

    @Override
    protected String resolve(String pointer) {
      return ReplyPointer.resolve(pointer, message, types);
    }

    @Override
    public String toString() {
      return text();
    }
  }
}
