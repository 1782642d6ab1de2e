package io.orcastrike.report.internal.history;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.orcastrike.core.internal.migration.ResultMigrations;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.report.internal.file.AtomicFile;
import io.orcastrike.result.RunReport;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The records of one plan and load. Each has its own file, so several jobs can share a folder.
 *
 * @param path the folder, which all loads of the plan share
 * @param suffix ends the names of this load's files
 */
public record HistoryFolder(Path path, String suffix) {
  /** For all loads together, since a parameter may change in every run. */
  static final int MAX_RECORDS = 2_000;

  /** The key for the schema of the result, which defines a record's figures. */
  private static final String SCHEMA = "schema";

  private static final JsonMapper JSON =
      JsonMapper.builder()
          .addModules(new Jdk8Module(), new JavaTimeModule())
          .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .defaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL))
          .build();

  /**
   * Returns the history to which a run belongs.
   *
   * @param baseline the baseline's folder
   * @param ignored the parameters in which runs of one load may differ
   */
  public static HistoryFolder of(Path baseline, RunReport report, Set<String> ignored) {
    String plan = report.info().plan();
    String load = plan + RunLoad.of(report, ignored).canonical();
    UUID digest = UUID.nameUUIDFromBytes(load.getBytes(StandardCharsets.UTF_8));
    return new HistoryFolder(
        baseline.resolve("history").resolve(safe(plan)),
        "--" + digest.toString().substring(0, 8) + ".json");
  }

  /** Adds a record, and removes the oldest if there are too many. */
  public void add(RunRecord run, Consumer<String> warn) {
    long millis = run.startedAt().toEpochMilli();
    String name = String.format(Locale.ROOT, "%013d-%s%s", millis, safe(run.runId()), suffix);
    try {
      ObjectNode record = JSON.valueToTree(run);
      AtomicFile.write(path.resolve(name), record.put(SCHEMA, ResultJson.schema()) + "\n");
      List<Path> files = files(".json");
      for (Path old : files.subList(0, Math.max(0, files.size() - MAX_RECORDS))) {
        Files.deleteIfExists(old);
      }
    } catch (IOException e) {
      warn.accept("cannot add the run to the history in %s: %s".formatted(path, e));
    }
  }

  /** Returns the records, the oldest first, and reports the files that hold no comparable one. */
  public List<RunRecord> read(Consumer<Path> unreadable) throws IOException {
    List<RunRecord> runs = new ArrayList<>();
    for (Path file : files(suffix)) {
      try (InputStream in = Files.newInputStream(file)) {
        JsonNode record = JSON.readTree(in);
        boolean isComparable =
            ResultMigrations.HISTORY.upgrade(record, ResultMigrations.format(record));
        Optional.ofNullable(isComparable ? JSON.treeToValue(record, RunRecord.class) : null)
            .filter(RunRecord::fitsCharts)
            .ifPresentOrElse(runs::add, () -> unreadable.accept(file));
      } catch (IOException e) {
        unreadable.accept(file);
      }
    }
    return runs;
  }

  /** Tells whether one of some runs has a record, even an unreadable one. */
  public boolean hasAny(List<String> runIds) throws IOException {
    List<Path> records = files(suffix);
    return runIds.stream()
        .map(id -> "-" + safe(id) + suffix)
        .anyMatch(ending -> records.stream().anyMatch(file -> file.toString().endsWith(ending)));
  }

  private List<Path> files(String ending) throws IOException {
    try (Stream<Path> files = Files.list(path)) {
      return files.filter(file -> file.toString().endsWith(ending)).sorted().toList();
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  /** Returns a text as a part of a file's name. */
  public static String safe(String text) {
    return text.substring(0, Math.min(60, text.length())).replaceAll("[^A-Za-z0-9_-]", "_");
  }
}
