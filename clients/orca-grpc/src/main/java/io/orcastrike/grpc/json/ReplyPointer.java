package io.orcastrike.grpc.json;

import static java.util.stream.Collectors.joining;

import com.google.protobuf.Any;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.orcastrike.api.UsageException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Checks a JSON pointer against the type of a reply, and gives its fields their names in JSON.
 *
 * <p>Used by one thread, once.
 */
final class ReplyPointer {
  private static final Pattern INDEX = Pattern.compile("\\*|-?\\d+");
  private static final Pattern WORD_START = Pattern.compile("_+(\\w)");

  private final JsonFormat.TypeRegistry types;
  private final String[] parts;
  private boolean hasReachedAny;

  private ReplyPointer(String pointer, JsonFormat.TypeRegistry types) {
    this.parts = pointer.split("/", -1);
    this.types = types;
  }

  /**
   * Returns the pointer into the JSON form of a reply.
   *
   * @throws UsageException if no reply of this type can have a value there
   */
  static String resolve(String pointer, Message reply, JsonFormat.TypeRegistry types) {
    if (!pointer.startsWith("/")) {
      return pointer;
    }
    ReplyPointer resolved = new ReplyPointer(pointer, types);
    resolved.visitMessage(reply, 1);
    return String.join("/", resolved.parts);
  }

  /** Lists the fields of a type, for an error. */
  static String describeFields(Descriptor type) {
    String names =
        type.getFields().stream().map(FieldDescriptor::getJsonName).collect(joining(", "));
    return "the fields of %s are [%s]".formatted(type.getFullName(), names);
  }

  private void visitMessage(Message message, int at) {
    Descriptor type = message.getDescriptorForType();
    switch (type.getFile().getName()) {
      case "google/protobuf/struct.proto" -> {} // any JSON
      case "google/protobuf/any.proto" -> visitAny(message, at);
      case "google/protobuf/duration.proto",
          "google/protobuf/field_mask.proto",
          "google/protobuf/timestamp.proto",
          "google/protobuf/wrappers.proto" ->
          throw noField(at, type.getFullName() + " is a single value in JSON");
      default -> {
        FieldDescriptor field =
            field(type, parts[at]).orElseThrow(() -> noField(at, describeFields(type)));
        parts[at] = escapedName(field);
        if (field.isRepeated()) {
          visitElements(field, (List<?>) message.getField(field), at + 1);
        } else {
          visitValue(field, message.getField(field), at + 1);
        }
      }
    }
  }

  private void visitValue(FieldDescriptor field, Object value, int at) {
    if (at == parts.length) {
      return;
    }
    if (!(value instanceof Message message)) {
      throw noField(at, field.getFullName() + " has no fields");
    }
    visitMessage(message, at);
  }

  private void visitElements(FieldDescriptor field, List<?> elements, int at) {
    if (at == parts.length) {
      return;
    }
    if (!field.isMapField() && !INDEX.matcher(parts[at]).matches()) {
      throw noField(at, field.getFullName() + " is a list, so an index or * must follow it");
    }
    // A blank element reveals a mistake even in an empty list. The others tell what an Any holds.
    boolean hasMessages = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
    visitElement(
        field, hasMessages ? DynamicMessage.getDefaultInstance(field.getMessageType()) : "", at);
    for (int i = 0; hasReachedAny && i < elements.size(); i++) {
      if (field.isMapField() || parts[at].equals("*") || parts[at].equals(Integer.toString(i))) {
        visitElement(field, elements.get(i), at);
      }
    }
  }

  private void visitElement(FieldDescriptor field, Object element, int at) {
    Object value =
        field.isMapField()
            ? ((Message) element).getField(field.getMessageType().findFieldByName("value"))
            : element;
    visitValue(field, value, at + 1);
  }

  private void visitAny(Message message, int at) {
    hasReachedAny = true;
    try {
      Any any = Any.parseFrom(message.toByteString());
      String url = any.getTypeUrl();
      Descriptor type = types.find(url.substring(url.lastIndexOf('/') + 1));
      if (type != null) {
        visitMessage(DynamicMessage.parseFrom(type, any.getValue()), at);
      }
    } catch (UsageException | InvalidProtocolBufferException _) {
      // The server chooses the type, so a missing field is no mistake. Printing reports bad bytes.
    }
  }

  private static Optional<FieldDescriptor> field(Descriptor type, String name) {
    return first(type, field -> escapedName(field).equals(name))
        .or(() -> first(type, field -> field.getName().equals(name)))
        // The reflection of grpc-js has already changed the names of the .proto file.
        .or(() -> first(type, field -> camelCase(field.getName()).equals(camelCase(name))));
  }

  private static Optional<FieldDescriptor> first(Descriptor type, Predicate<FieldDescriptor> test) {
    return type.getFields().stream().filter(test).findFirst();
  }

  private static String camelCase(String name) {
    return WORD_START.matcher(name).replaceAll(start -> start.group(1).toUpperCase(Locale.ROOT));
  }

  private static String escapedName(FieldDescriptor field) {
    return field.getJsonName().replace("~", "~0").replace("/", "~1");
  }

  private UsageException noField(int at, String reason) {
    return new UsageException("the reply has no field \"%s\"; %s".formatted(parts[at], reason));
  }
}
