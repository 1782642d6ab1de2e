package io.orcastrike.report.file;

import io.orcastrike.fixtures.Checkout;
import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.compare.Comparisons;
import io.orcastrike.report.internal.capacity.Capacities;
import io.orcastrike.report.internal.capacity.TrialData;
import io.orcastrike.report.internal.file.ReportMapper;
import io.orcastrike.report.internal.file.StatsIndex;
import io.orcastrike.result.CustomValues;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.CustomValuesData;
import io.orcastrike.result.internal.ResultRecords;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.shaded.jackson.databind.JavaType;
import io.orcastrike.shaded.jackson.databind.introspect.BeanPropertyDefinition;
import io.orcastrike.shaded.jackson.databind.node.ArrayNode;
import io.orcastrike.shaded.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Generates a document's JSON Schema from its record. Names and types come from the mapper, and
 * descriptions from the record's javadoc.
 */
final class SchemaOfRecords {
  private static final List<String> FIGURES =
      List.of("mean", "min", "p50", "p90", "p95", "p99", "p999", "max");

  private final ObjectNode definitions = ReportMapper.JSON.createObjectNode();

  private final Map<Class<?>, Class<?>> records = new HashMap<>();
  private final Map<String, Class<?>> named = new HashMap<>();

  private SchemaOfRecords() {
    ResultRecords.forEach(records::put);
    records.putAll(Comparisons.RECORDS);
    records.put(Capacity.class, Capacities.RECORD);
    records.put(Capacity.Trial.class, TrialData.class);
  }

  /**
   * Returns a schema.
   *
   * @param others what the document has besides the record: names, and the records they hold or
   *     null for whole numbers
   */
  static ObjectNode of(String version, String title, Class<?> record, Map<String, Class<?>> others)
      throws IOException {
    SchemaOfRecords schema = new SchemaOfRecords();
    ObjectNode document = ReportMapper.JSON.createObjectNode();
    document.put("$schema", "https://json-schema.org/draft/2020-12/schema");
    document.put("title", title);
    document.put("type", "object");
    ObjectNode properties = ReportMapper.JSON.createObjectNode();
    properties.putObject("schema").put("const", version);
    for (Map.Entry<String, Class<?>> other : others.entrySet()) {
      properties.set(
          other.getKey(),
          other.getValue() == int.class
              ? schema.type(other.getValue()).put("description", "of the process that wrote it")
              : schema.type(other.getValue()));
    }
    properties.setAll((ObjectNode) schema.object(record).get("properties"));
    if (record == RunReport.class) {
      properties.set("baseline", orNull(schema.type(BaselineResult.class)));
    }
    document.set("properties", properties);
    require(document, properties);
    document.set("$defs", schema.definitions);
    return document;
  }

  private ObjectNode type(Class<?> type) throws IOException {
    return type(ReportMapper.JSON.constructType(type), type);
  }

  private ObjectNode type(JavaType type, Class<?> owner) throws IOException {
    ObjectNode node = ReportMapper.JSON.createObjectNode();
    Class<?> raw = type.getRawClass();
    if (raw == int.class || raw == long.class || raw == Long.class) {
      return node.put("type", "integer");
    } else if (raw == Duration.class) {
      return node.put("type", "number");
    } else if (raw == double.class || raw == Double.class) {
      node.putArray("type").add("number").add("string"); // "NaN" and "Infinity"
      return node;
    } else if (raw == OptionalDouble.class
        || raw == OptionalLong.class
        || raw == OptionalInt.class) {
      ArrayNode types =
          node.putArray("type").add(raw == OptionalDouble.class ? "number" : "integer");
      types.add("string").add("null");
      return node;
    } else if (raw == Optional.class) {
      return orNull(type(type.getContentType(), owner));
    } else if (raw == boolean.class) {
      return node.put("type", "boolean");
    } else if (raw == String.class) {
      return node.put("type", "string");
    } else if (raw == Instant.class) {
      return node.put("type", "string").put("format", "date-time");
    } else if (raw.isEnum()) {
      ArrayNode words = node.putArray("enum");
      Arrays.stream(raw.getEnumConstants()).forEach(word -> words.add(((Enum<?>) word).name()));
      return node;
    } else if (type.isMapLikeType()) {
      node.put("type", "object").set("additionalProperties", type(type.getContentType(), owner));
      return node;
    } else if (type.isCollectionLikeType()) {
      node.put("type", "array").set("items", type(type.getContentType(), owner));
      return node;
    } else if (raw == RunReport.class) {
      return node.put("type", "object"); // a baseline's run, which has the fields of the document
    } else if (raw == Distribution.class) {
      return node.put("$ref", "#/$defs/" + distribution(owner));
    } else if (raw == CustomValues.class) {
      return node.put("$ref", "#/$defs/" + customValues());
    } else if (raw == Stats.class && owner == RunReportData.class) {
      return node.put("$ref", "#/$defs/" + indexedStats());
    }
    String name = nameOf(raw);
    if (!definitions.has(name)) {
      definitions.putObject(name); // it may hold itself
      definitions.set(name, raw.isSealed() && !records.containsKey(raw) ? kinds(raw) : object(raw));
    }
    return node.put("$ref", "#/$defs/" + name);
  }

  /** Returns the simple name, after that of the outer type if another type has taken it. */
  private String nameOf(Class<?> type) {
    String name = type.getSimpleName();
    return named.computeIfAbsent(name, _ -> type) == type
        ? name
        : type.getNestHost().getSimpleName() + name;
  }

  /** Describes a sealed interface as any of its records, which the key "kind" tells apart. */
  private ObjectNode kinds(Class<?> sealed) throws IOException {
    ObjectNode node = ReportMapper.JSON.createObjectNode();
    ArrayNode kinds = node.putArray("anyOf");
    for (Class<?> kind : ReportMapper.kinds(sealed).toList()) {
      ObjectNode record = object(kind);
      ((ObjectNode) record.get("properties")).putObject("kind").put("const", kind.getSimpleName());
      kinds.add(record);
    }
    if (sealed == Fault.class) {
      kinds.add(laterWarning());
    }
    return node;
  }

  private ObjectNode laterWarning() throws IOException {
    ObjectNode warning = object(Fault.Message.class);
    ArrayNode known = warning.withObject("/properties/kind/not").putArray("enum");
    ReportMapper.kinds(Fault.class).forEach(kind -> known.add(kind.getSimpleName()));
    return warning.put("description", "a warning that a later release has added");
  }

  private String distribution(Class<?> owner) {
    boolean hasFigures = owner != Stats.Point.class;
    boolean hasHistogram = owner.getNestHost() != StatsIndex.class;
    String name = !hasFigures ? "Histogram" : hasHistogram ? "Distribution" : "Times";
    ObjectNode node = definitions.putObject(name).put("type", "object");
    ObjectNode properties = node.putObject("properties");
    if (hasFigures) {
      addFigures(properties);
    }
    if (hasHistogram) {
      addHistogram(properties, "microseconds");
    }
    require(node, properties);
    return name;
  }

  private String customValues() {
    ObjectNode node = definitions.putObject("CustomValues").put("type", "object");
    ObjectNode properties = node.putObject("properties");
    properties
        .putObject("isShare")
        .put("type", "boolean")
        .put("description", "whether the values are 0 and 1, so that the share is their mean");
    properties.putObject("sum").put("type", "number");
    addFigures(properties);
    addHistogram(properties, "multiplied by " + (long) CustomValuesData.SCALE);
    require(node, properties);
    return "CustomValues";
  }

  private static void addFigures(ObjectNode properties) {
    properties.putObject("count").put("type", "integer");
    for (String figure : FIGURES) {
      properties.putObject(figure).putArray("type").add("number").add("null");
    }
  }

  private static void addHistogram(ObjectNode properties, String unit) {
    properties
        .putObject("histogram")
        .put("type", "string")
        .put("description", "all values, in HdrHistogram's compressed V2 format: " + unit);
  }

  private String indexedStats() throws IOException {
    ObjectNode node = object(Stats.class);
    ObjectNode properties = (ObjectNode) node.get("properties");
    properties.setAll((ObjectNode) object(StatsIndex.class).get("properties"));
    require(node, properties);
    definitions.set("IndexedStats", node);
    return "IndexedStats";
  }

  private ObjectNode object(Class<?> declared) throws IOException {
    Class<?> record = records.getOrDefault(declared, declared);
    ObjectNode node = ReportMapper.JSON.createObjectNode().put("type", "object");
    ObjectNode properties = node.putObject("properties");
    for (BeanPropertyDefinition property : propertiesOf(record)) {
      ObjectNode type = type(property.getPrimaryType(), record);
      String means = meaning(record, property.getInternalName());
      if (means.isEmpty()) {
        means = meaning(declared, property.getInternalName());
      }
      if (property.getRawPrimaryType() == Distribution.class && record != Stats.Point.class) {
        means = means.replace("microseconds", "milliseconds"); // the unit of the file's figures
      }
      properties.set(property.getName(), means.isEmpty() ? type : type.put("description", means));
    }
    if (Fault.Warning.class.isAssignableFrom(record)) {
      properties.putIfAbsent("text", type(String.class).put("description", "as a sentence"));
    }
    require(node, properties);
    return node;
  }

  /**
   * Returns the components in their order, and then the others, whose order the JVM leaves open.
   */
  private static List<BeanPropertyDefinition> propertiesOf(Class<?> record) {
    return ReportMapper.JSON
        .getSerializationConfig()
        .introspect(ReportMapper.JSON.constructType(record))
        .findProperties()
        .stream()
        .filter(BeanPropertyDefinition::couldSerialize)
        .sorted(Comparator.comparing(each -> each.hasConstructorParameter() ? "" : each.getName()))
        .toList();
  }

  private static ObjectNode orNull(ObjectNode type) {
    ObjectNode either = ReportMapper.JSON.createObjectNode();
    either.putArray("anyOf").add(type).addObject().put("type", "null");
    return either;
  }

  private static void require(ObjectNode node, ObjectNode properties) {
    ArrayNode required = node.putArray("required");
    properties.fieldNames().forEachRemaining(required::add);
  }

  /** Returns what the javadoc of a record or an interface says of a component. */
  private static String meaning(Class<?> type, String component) throws IOException {
    Class<?> top = type;
    while (top.getEnclosingClass() != null) {
      top = top.getEnclosingClass();
    }
    String file = "src/main/java/" + top.getName().replace('.', '/') + ".java";
    Path source = Path.of(file);
    String module = top.getPackageName().equals("io.orcastrike.api") ? "orca-api/" : "orca-core/";
    String text = Files.readString(Files.exists(source) ? source : Checkout.file(module + file));
    String javadoc = text.replaceAll("\\s+\\* +", " ");
    String meaning =
        type.isRecord() ? parameter(javadoc, type, component) : accessor(javadoc, type, component);
    return Pattern.compile("\\{@value #(\\w+)}")
        .matcher(meaning)
        .replaceAll(constant -> firstGroup(" " + constant.group(1) + " = (.*);", text))
        .replaceAll("\\{@link(?:plain)? (?:[^\\s}]+ |\\w*#)?([^}]*)}", "$1")
        .replaceAll("\\{@code ([^}]*)}", "$1");
  }

  private static String parameter(String source, Class<?> record, String name) {
    int declared = source.indexOf("record " + record.getSimpleName() + "(");
    String javadoc = source.substring(source.lastIndexOf("/**", declared), declared);
    return firstGroup("@param " + name + " (.*?)(?= @param|\\s+\\*/)", javadoc);
  }

  /** An interface declares its accessors before its nested types, so the first match is its own. */
  private static String accessor(String source, Class<?> type, String name) {
    String body = source.substring(source.indexOf("interface " + type.getSimpleName() + " "));
    return firstGroup(
        "(?:Returns|Tells) (.*)\\.\\s+\\*/\\s+(?:@\\w+\\s+)?.* "
            + name.replace("Micros", "(?:Micros)?")
            + "\\(\\)(?:;| \\{)",
        body);
  }

  private static String firstGroup(String pattern, String text) {
    Matcher matcher = Pattern.compile(pattern).matcher(text);
    return matcher.find() ? matcher.group(1) : "";
  }
}
