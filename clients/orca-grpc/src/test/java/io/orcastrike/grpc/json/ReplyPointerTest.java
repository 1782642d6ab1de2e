package io.orcastrike.grpc.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.TextFormat;
import com.google.protobuf.util.JsonFormat;
import io.orcastrike.api.UsageException;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplyPointerTest {
  private static final String SHOP =
      """
      name: "shop.proto" package: "shop" syntax: "proto3"
      message_type {
        name: "Order"
        field { name: "order_id" number: 1 type: TYPE_INT64 }
        field { name: "zip_code" number: 2 type: TYPE_STRING json_name: "zip/pin" }
        field { name: "fromNode_1" number: 3 type: TYPE_STRING }
        field { name: "next_order" number: 4 type_name: "Order" oneof_index: 0 }
        field { name: "parts" number: 5 type_name: "Order" label: LABEL_REPEATED }
        field { name: "by_name" number: 6 type_name: "ByNameEntry" label: LABEL_REPEATED }
        field { name: "extra" number: 7 type_name: ".google.protobuf.Any" }
        field { name: "free" number: 8 type_name: ".google.protobuf.Struct" }
        field { name: "due" number: 9 type_name: ".google.protobuf.Timestamp" }
        field { name: "note" number: 10 type_name: ".google.protobuf.StringValue" }
        field { name: "tags" number: 11 type: TYPE_STRING label: LABEL_REPEATED }
        oneof_decl { name: "result" }
        nested_type {
          name: "ByNameEntry" options { map_entry: true }
          field { name: "key" number: 1 type: TYPE_STRING }
          field { name: "value" number: 2 type_name: "Order" }
        }
      }
      service { name: "Shop" method { name: "Echo" input_type: "Order" output_type: "Order" } }
      """;

  @ParameterizedTest
  @CsvSource({
    "'', ''",
    "/orderId, /orderId",
    "/zip_code, /zip~1pin",
    "/zip~1pin, /zip~1pin",
    "/from_node_1, /fromNode1",
    "/next_order/order_id, /nextOrder/orderId",
    "/parts/*/parts/3/order_id, /parts/*/parts/3/orderId",
    "/tags/0, /tags/0",
    "/by_name, /byName",
    "/by_name/order_id/order_id, /byName/order_id/orderId",
    "/by_name/a/extra/order_id, /byName/a/extra/orderId",
    "/by_name/a/extra/@type, /byName/a/extra/@type",
    "/by_name/a/extra/of_another_type, /byName/a/extra/of_another_type",
    "/extra/not_set, /extra/not_set",
    "/free/order_id/0, /free/order_id/0"
  })
  void renamesOnlyFields(String pointer, String resolved) throws IOException {
    assertThat(resolve(pointer)).isEqualTo(resolved);
  }

  @ParameterizedTest
  @CsvSource({
    "/orderid, the fields of shop.Order are [orderId",
    "/result, no field \"result\"",
    "/next_order/id, no field \"id\"",
    "/parts/0/id, no field \"id\"",
    "/by_name/b/id, no field \"id\"",
    "/parts/order_id, an index or * must follow",
    "/tags/0/id, shop.Order.tags has no fields",
    "/due/seconds, Timestamp is a single value",
    "/note/value, StringValue is a single value"
  })
  void rejectsWhatNoReplyCanHave(String pointer, String message) {
    assertThatThrownBy(() -> resolve(pointer))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(message);
  }

  private static String resolve(String pointer) throws IOException {
    Schema schema = new Schema(List.of(TextFormat.parse(SHOP, FileDescriptorProto.class)), "test");
    var reply = DynamicMessage.newBuilder(schema.method("shop.Shop/Echo").getOutputType());
    JsonFormat.parser()
        .usingTypeRegistry(schema.types())
        .merge("{\"byName\": {\"a\": {\"extra\": {\"@type\": \"x/shop.Order\"}}}}", reply);
    return ReplyPointer.resolve(pointer, reply.build(), schema.types());
  }
}
