package io.orcastrike.grpc.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.AnyProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.TextFormat;
import com.google.protobuf.TimestampProto;
import io.grpc.BindableService;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoFileDescriptorSupplier;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.protobuf.services.ProtoReflectionService;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.grpc.stub.ServerCalls;
import io.orcastrike.api.Row;
import io.orcastrike.api.UsageException;
import io.orcastrike.grpc.GrpcClient;
import io.orcastrike.http.JsonText;
import io.orcastrike.testkit.FakeDrone;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Against grpc-java's server and its reflection services. */
@Timeout(60)
class JsonStubTest {
  private static final String ECHO = "shop.Shop/Echo";
  private static final String SHOP =
      """
      name: "shop.proto" package: "shop" syntax: "proto3"
      dependency: ["google/protobuf/any.proto", "google/protobuf/timestamp.proto"]
      message_type {
        name: "Order"
        field { name: "order_id" number: 1 type: TYPE_INT64 }
        field { name: "due" number: 2 type_name: ".google.protobuf.Timestamp" }
        field { name: "extras" number: 3 type_name: ".google.protobuf.Any" label: LABEL_REPEATED }
      }
      service {
        name: "Shop"
        method { name: "Echo" input_type: "Order" output_type: "Order" }
        method { name: "Watch" input_type: "Order" output_type: "Order" server_streaming: true }
      }
      """;

  private final FakeIteration it = new FakeIteration();
  private volatile DynamicMessage received;
  private Server server;
  private GrpcClient client;

  @AfterEach
  void close() {
    if (server != null) {
      server.shutdownNow();
      client.close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"v1", "v1alpha"})
  @SuppressWarnings("deprecation")
  void callsMethodFoundByReflection(String version) throws Exception {
    start(
        version.equals("v1")
            ? ProtoReflectionServiceV1.newInstance()
            : ProtoReflectionService.newInstance());
    String order =
        """
        {"order_id": 7, "due": "1970-01-01T00:01:00Z", "extras": [
          {"@type": "type.googleapis.com/shop.Order"},
          {"@type": "type.googleapis.com/google.protobuf.Duration", "value": "2s"}]}
        """;
    JsonText reply = JsonStub.fromReflection(client).call(client.channel(it), ECHO, order);

    assertThat(received.toString()).contains("order_id: 7", "seconds: 60");
    assertThat(reply.json("/orderId", long.class)).isEqualTo(7);
    assertThat(reply.json("/order_id", long.class)).isEqualTo(7);
    assertThat(reply.json("/extras/*/order_id")).hasValue("[\"0\"]");
    assertThatThrownBy(() -> reply.json("/id")).isInstanceOf(UsageException.class);
    assertThat(reply.json("/due", Instant.class)).isEqualTo(Instant.ofEpochSecond(60));
    assertThat(reply.json("/extras/0/orderId")).hasValue("0");
    assertThat(reply.json("/extras/1/value")).hasValue("2s");
    assertThat(it.stepsWithoutPhases()).containsExactly(ECHO);
  }

  @Test
  void explainsMistakesBeforeCalling() throws Exception {
    start(ProtoReflectionServiceV1.newInstance());
    JsonStub shop = JsonStub.fromReflection(client);

    assertThatThrownBy(() -> shop.call(client.channel(it), "shop.Shop/echo", "{}"))
        .isInstanceOf(UsageException.class)
        .hasMessageEndingWith("known methods: shop.Shop/Echo, shop.Shop/Watch");
    assertThatThrownBy(() -> shop.call(client.channel(it), "shop.Shop/Watch", "{}"))
        .hasMessageContaining("streaming method");
    assertThatThrownBy(() -> shop.call(client.channel(it), ECHO, Map.of("id", 1)))
        .isInstanceOf(UsageException.class)
        .hasMessageContainingAll("field: id", "[orderId, due, extras]");
    assertThatThrownBy(() -> shop.call(client.channel(it), ECHO, Map.of("due", "soon")))
        .isExactlyInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("soon");
    assertThatThrownBy(() -> JsonStub.fromReflection(client, "shop.Coupon"))
        .hasMessageStartingWith("no type shop.Coupon");
    assertThat(it.steps()).isEmpty();
  }

  @Test
  void usesDescriptorSetWhereServerHasNoReflection() throws Exception {
    start();
    assertThatThrownBy(() -> JsonStub.fromReflection(client))
        .hasMessageContaining("fromDescriptorSet");
    JsonText reply =
        new JsonMethods(read(SHOP)).call(client.channel(it), ECHO, Map.of("orderId", 7));
    assertThat(reply.json("/orderId")).hasValue("7");
  }

  @Test
  void sendsARowAsItsFields() throws Exception {
    start();
    JsonText reply =
        new JsonMethods(read(SHOP)).call(client.channel(it), ECHO, new Row(Map.of("orderId", "7")));
    assertThat(reply.json("/orderId")).hasValue("7");
  }

  @Test
  void explainsUnusableDescriptorSet() {
    assertThatThrownBy(() -> JsonStub.fromDescriptorSet("a.protoset"))
        .hasMessageContaining("a.protoset not found");
    assertThatThrownBy(() -> JsonStub.fromDescriptorSet("META-INF/MANIFEST.MF"))
        .hasMessageContaining("not a descriptor set");
    assertThatThrownBy(() -> read(SHOP.replace(".google.protobuf.Any", ".other.Item")))
        .hasMessageContainingAll("other.Item", "--include_imports");
  }

  @Test
  void linksFilesThatDeclareNoImportsAsThoseOfGrpcJs() throws Exception {
    Schema schema =
        read(
            SHOP.replaceFirst("dependency.*", "").replace(".google.protobuf.Any", "other.Item"),
            "name: 'other.proto' package: 'other' message_type { name: 'Item' }");
    assertThat(schema.method(ECHO).getInputType().getName()).isEqualTo("Order");
  }

  private static Schema read(String... files) throws IOException {
    FileDescriptorSet set =
        TextFormat.parse("file {" + String.join("} file {", files) + "}", FileDescriptorSet.class);
    return Schema.read(set.toByteString().newInput(), "shop.protoset");
  }

  private void start(BindableService... others) throws Exception {
    FileDescriptor[] imports = {AnyProto.getDescriptor(), TimestampProto.getDescriptor()};
    FileDescriptor file =
        FileDescriptor.buildFrom(TextFormat.parse(SHOP, FileDescriptorProto.class), imports);
    var orders =
        ProtoUtils.marshaller(
            DynamicMessage.getDefaultInstance(file.findMessageTypeByName("Order")));
    var echo =
        MethodDescriptor.newBuilder(orders, orders)
            .setFullMethodName(ECHO)
            .setType(MethodDescriptor.MethodType.UNARY)
            .build();
    ServiceDescriptor shop =
        ServiceDescriptor.newBuilder("shop.Shop")
            .addMethod(echo)
            .setSchemaDescriptor((ProtoFileDescriptorSupplier) () -> file)
            .build();
    ServerCalls.UnaryMethod<DynamicMessage, DynamicMessage> handler =
        (order, replies) -> {
          received = order;
          replies.onNext(order);
          replies.onCompleted();
        };
    NettyServerBuilder builder =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0));
    builder.addService(
        ServerServiceDefinition.builder(shop)
            .addMethod(echo, ServerCalls.asyncUnaryCall(handler))
            .build());
    List.of(others).forEach(builder::addService);
    server = builder.build().start();
    client = GrpcClient.to("127.0.0.1:" + server.getPort()).plaintext().open(new FakeDrone());
  }
}
