package io.orcastrike.report.file;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.migration.ResultMigrations;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.internal.answer.ConclusionAnswer;
import io.orcastrike.report.internal.file.AtomicFile;
import io.orcastrike.report.internal.file.ReportMapper;
import io.orcastrike.report.internal.file.StatsIndex;
import io.orcastrike.report.internal.file.StoredWarnings;
import io.orcastrike.report.internal.text.TerminalText;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.shaded.jackson.core.JsonLocation;
import io.orcastrike.shaded.jackson.core.JsonProcessingException;
import io.orcastrike.shaded.jackson.databind.JsonMappingException;
import io.orcastrike.shaded.jackson.databind.JsonNode;
import io.orcastrike.shaded.jackson.databind.exc.InvalidFormatException;
import io.orcastrike.shaded.jackson.databind.exc.InvalidTypeIdException;
import io.orcastrike.shaded.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes {@code result.json}, a run's whole {@link Conclusion} for machines, and reads it back.
 * docs/reference/result.md describes it.
 *
 * <p>Safe for use by many threads.
 */
public final class ResultJson {
  private static final String SCHEMA = "orca.result/" + ResultMigrations.RESULT.latest();

  private static final String DELIVERIES = "deliveries";
  private static final String BASELINE = "baseline";

  /** The file's name. */
  public static final String NAME = "result.json";

  /** How many characters of a value an error shows. */
  private static final int MAX_SHOWN = 80;

  private ResultJson() {}

  /** Returns the version of the document's schema. */
  @Experimental
  public static String schema() {
    return SCHEMA;
  }

  /**
   * Like {@link #text(Conclusion)}, but about the load alone: it can say PASSED although a required
   * sink or a baseline failed the run.
   */
  @Experimental
  public static String text(RunReport report) {
    return text(Conclusion.of(report, Deliveries.NONE));
  }

  /** Returns the document, with a line break at its end; every character in it is ASCII. */
  @Experimental
  public static String text(Conclusion run) {
    RunReport report = run.report();
    ObjectNode document = ReportMapper.document(SCHEMA);
    document.put("exitCode", run.exitCode());
    document.set("answer", ReportMapper.tree(new ConclusionAnswer(run).answer().plain()));
    document.set(DELIVERIES, ReportMapper.tree(run.deliveries()));
    document.setAll((ObjectNode) ReportMapper.tree(report));
    addIndex(document, "measured", report.measured());
    addIndex(document, "warmUp", report.warmUp());
    document.set(BASELINE, ReportMapper.tree(run.baseline()));
    return ReportMapper.text(document);
  }

  private static void addIndex(ObjectNode document, String tree, Stats run) {
    ((ObjectNode) document.get(tree)).setAll((ObjectNode) ReportMapper.tree(StatsIndex.of(run)));
  }

  /** Writes the document to a file atomically, creating its folder if needed. */
  @Experimental
  public static void write(Path file, Conclusion run) throws IOException {
    AtomicFile.write(file, text(run));
  }

  /** Writes {@link #text(RunReport)}, which ignores sinks and baselines, to a file atomically. */
  @Experimental
  public static void write(Path file, RunReport report) throws IOException {
    AtomicFile.write(file, text(report));
  }

  /**
   * Reads how a run ended. The report equals the written one, except that unpaired surrogates in
   * names become question marks. The result of an earlier release is converted, and what that
   * release did not record is empty. Unknown fields are ignored, and an unknown warning is read as
   * a {@link io.orcastrike.result.Fault.Message}. Any other unknown kind or constant is an error.
   *
   * @throws IOException if there is no such file, or it does not fit into the heap, or holds no
   *     result of this or an earlier release; the message says what is wrong, and where
   */
  public static RunOutcome read(Path file) throws IOException {
    return new ConclusionAnswer(readConclusion(file)).outcome();
  }

  /**
   * Like {@link #read}, but returns the {@link Conclusion}, which includes the comparison.
   *
   * @throws IOException as {@link #read} does
   */
  @Experimental
  public static Conclusion readConclusion(Path file) throws IOException {
    try {
      Optional<Conclusion> streamed = streamed(file);
      return streamed.isPresent() ? streamed.get() : converted(file);
    } catch (OutOfMemoryError e) {
      throw new IOException(
          "a result of %s does not fit into the heap of %s; raise -Xmx (for the orca command, in ORCA_JAVA_OPTS): %s"
              .formatted(
                  Formats.bytes(Files.size(file)),
                  Formats.bytes(Runtime.getRuntime().maxMemory()),
                  file),
          e);
    }
  }

  /**
   * Reads an intact result of this release in two passes, since a tree takes several times the
   * file's size. Returns empty for any other file.
   */
  static Optional<Conclusion> streamed(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      return Optional.empty(); // a pipe can be read only once
    }
    try (InputStream first = Files.newInputStream(file);
        InputStream second = Files.newInputStream(file)) {
      ReportMapper.BesideReport rest =
          ReportMapper.JSON.readValue(first, ReportMapper.BesideReport.class);
      return rest == null || !rest.schema().equals(SCHEMA)
          ? Optional.empty()
          : Optional.of(
              new Conclusion(
                  ReportMapper.JSON.readValue(second, RunReport.class),
                  rest.deliveries(),
                  rest.baseline()));
    } catch (JsonProcessingException _) {
      return Optional.empty();
    }
  }

  /** Reads a result of any release, or says what is wrong with the file. */
  private static Conclusion converted(Path file) throws IOException {
    JsonNode document = document(file);
    StoredWarnings.replaceUnknown(document);
    try {
      return new Conclusion(
          ReportMapper.JSON.treeToValue(document, RunReport.class),
          part(document, DELIVERIES, Deliveries.class).orElse(Deliveries.NONE),
          part(document, BASELINE, BaselineResult.class));
    } catch (JsonMappingException e) {
      String path =
          e.getPath().stream()
              .map(step -> step.getFieldName() == null ? "[]" : step.getFieldName())
              .collect(Collectors.joining("."));
      throw new IOException(
          "invalid result at \"%s\": %s; read the unmodified file with %s: %s"
              .formatted(path, problem(e), writer(document), file),
          e);
    }
  }

  private static String problem(JsonMappingException thrown) {
    return switch (thrown) {
      case InvalidTypeIdException e when e.getTypeId() != null ->
          "unknown kind " + shown(e.getTypeId());
      case InvalidFormatException e when e.getTargetType().isEnum() ->
          "unknown value " + shown(String.valueOf(e.getValue()));
      default -> firstLine(thrown.getOriginalMessage());
    };
  }

  private static String writer(JsonNode document) {
    String version = document.at("/info/orcaVersion").asText();
    return version.isEmpty()
        ? "the Orca that wrote it"
        : "Orca %s, which wrote it".formatted(shown(version));
  }

  private static String shown(String text) {
    return TerminalText.harmless(TextClipper.clip(text, MAX_SHOWN));
  }

  private static <T> Optional<T> part(JsonNode document, String key, Class<T> type)
      throws IOException {
    return document.path(key).isObject()
        ? Optional.of(ReportMapper.JSON.treeToValue(document.get(key), type))
        : Optional.empty();
  }

  private static JsonNode document(Path file) throws IOException {
    JsonNode document;
    try (InputStream in = Files.newInputStream(file)) {
      document = ReportMapper.JSON.readTree(in);
    } catch (JsonProcessingException e) {
      throw new IOException(
          "invalid JSON%s: %s; use the unmodified result file: %s"
              .formatted(place(e.getLocation()), firstLine(e.getOriginalMessage()), file),
          e);
    }
    if (!ResultMigrations.RESULT.upgrade(document, ResultMigrations.format(document))) {
      throw new IOException(
          "unsupported schema (expected \"%s\", found %s); %s: %s"
              .formatted(
                  SCHEMA,
                  document.has("schema") ? shown(document.path("schema").toString()) : "missing",
                  whyUnsupported(document),
                  file));
    }
    return document;
  }

  private static String whyUnsupported(JsonNode document) {
    int format = ResultMigrations.format(document);
    if (format < 0) {
      return "the file is not the result of a run";
    }
    return format < ResultMigrations.RESULT.oldest()
        ? "the file is from before Orca's first release, and its figures are not comparable"
        : "the file is from a later release, so upgrade to " + writer(document);
  }

  private static String firstLine(@Nullable String text) {
    return String.valueOf(text).lines().findFirst().orElse("");
  }

  private static String place(@Nullable JsonLocation at) {
    return at == null ? "" : " at line %s, column %s".formatted(at.getLineNr(), at.getColumnNr());
  }
}
