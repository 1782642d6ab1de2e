package io.orcastrike.report.internal.history;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.util.function.Predicate.not;

import io.orcastrike.core.internal.migration.ResultMigrations;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.report.internal.file.AtomicFile;
import io.orcastrike.report.internal.parameter.RunLoad;
import io.orcastrike.result.RunReport;
import io.orcastrike.shaded.jackson.annotation.JsonSetter;
import io.orcastrike.shaded.jackson.annotation.Nulls;
import io.orcastrike.shaded.jackson.databind.DeserializationFeature;
import io.orcastrike.shaded.jackson.databind.JsonNode;
import io.orcastrike.shaded.jackson.databind.SerializationFeature;
import io.orcastrike.shaded.jackson.databind.json.JsonMapper;
import io.orcastrike.shaded.jackson.databind.node.ObjectNode;
import io.orcastrike.shaded.jackson.datatype.jdk8.Jdk8Module;
import io.orcastrike.shaded.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The records of one plan and load. Each has its own file, so several jobs can share a folder.
 *
 * <p>All loads of a plan share the folder, and a digest of the load ends a file's name. That digest
 * changes with what a load leaves out: ignored parameters, random ports and passwords. So the
 * stored runs tell which other endings belong to this history, and {@link #add} renames those
 * files.
 */
public final class HistoryFolder {
  /** For all loads together, since a parameter may change in every run. */
  static final int MAX_RECORDS = 2_000;

  /** The key for the schema of the result, which defines a record's figures. */
  private static final String SCHEMA = "schema";

  private static final Pattern NAME =
      Pattern.compile("(?:\\d+-)?(?<run>.+)(?<ending>--\\w{8}\\.json)");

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

  private final BaselinePath folder;
  private final Set<String> ignored;
  private final String suffix;
  private final Set<String> ownRuns = new HashSet<>();
  private final Set<String> otherRuns = new HashSet<>();

  /**
   * Creates the history to which a run belongs.
   *
   * @param ignored the parameters in which runs of one load may differ
   */
  public HistoryFolder(BaselinePath baseline, RunReport report, Set<String> ignored) {
    this.folder = baseline.resolve(BaselinePath.HISTORY).resolve(safe(report.info().plan()));
    this.ignored = ignored;
    this.suffix = suffix(report);
  }

  private String suffix(RunReport run) {
    String load = run.info().plan() + RunLoad.of(run, ignored).canonical();
    UUID digest = UUID.nameUUIDFromBytes(load.getBytes(StandardCharsets.UTF_8));
    return "--" + digest.toString().substring(0, 8) + ".json";
  }

  /** Notes whether a stored run belongs to this history, whatever the name of its record. */
  public void note(RunReport stored) {
    (suffix(stored).equals(suffix) ? ownRuns : otherRuns).add(safe(stored.info().runId()));
  }

  /** Adds a record, and removes the oldest if there are too many. */
  public void add(RunRecord run, Consumer<String> warn) {
    long millis = run.startedAt().toEpochMilli();
    String name = String.format(Locale.ROOT, "%013d-%s%s", millis, safe(run.runId()), suffix);
    try {
      for (Path file : records()) {
        rename(file);
      }
      ObjectNode record = JSON.valueToTree(run);
      AtomicFile.write(folder.file(name), record.put(SCHEMA, ResultJson.schema()) + "\n");
      List<Path> files =
          folder.list(".json").stream().filter(not(BaselinePath::isIrregular)).toList();
      for (Path old : files.subList(0, Math.max(0, files.size() - MAX_RECORDS))) {
        Files.deleteIfExists(old);
      }
    } catch (IOException e) {
      warn.accept("cannot add the run to the history in %s: %s".formatted(folder.path(), e));
    }
  }

  private void rename(Path file) throws IOException {
    String name = String.valueOf(file.getFileName());
    try {
      if (!name.endsWith(suffix) && !BaselinePath.isIrregular(file)) {
        Files.move(file, file.resolveSibling(name.replace(ending(file), suffix)), REPLACE_EXISTING);
      }
    } catch (NoSuchFileException _) {
      // Another job has renamed it.
    }
  }

  /** Returns the records, the oldest first, and reports the files that hold no comparable one. */
  public List<RunRecord> read(Consumer<Path> unreadable) throws IOException {
    List<RunRecord> runs = new ArrayList<>();
    for (Path file : records()) {
      if (BaselinePath.isIrregular(file)) {
        unreadable.accept(file);
        continue;
      }
      try (InputStream in = Files.newInputStream(file)) {
        JsonNode record = JSON.readTree(in);
        boolean isComparable =
            ResultMigrations.HISTORY.upgrade(record, ResultMigrations.format(record));
        Optional.ofNullable(isComparable ? JSON.treeToValue(record, RunRecord.class) : null)
            .filter(RunRecord::fitsCharts)
            .ifPresentOrElse(runs::add, () -> unreadable.accept(file));
      } catch (IOException _) {
        unreadable.accept(file);
      }
    }
    return runs;
  }

  /** Tells whether one of some runs has a record, even an unreadable one. */
  public boolean hasAny(List<String> runIds) throws IOException {
    return records().stream().map(HistoryFolder::runId).anyMatch(runIds::contains);
  }

  /** Leaves out an ending that the stored runs of another load have too. */
  private List<Path> records() throws IOException {
    List<Path> files = folder.list(".json");
    Set<String> endings = endings(files, ownRuns);
    endings.removeAll(endings(files, otherRuns));
    endings.add(suffix);
    return files.stream().filter(file -> endings.contains(ending(file))).toList();
  }

  private static Set<String> endings(List<Path> files, Set<String> runIds) {
    return files.stream()
        .filter(file -> runIds.contains(runId(file)))
        .map(HistoryFolder::ending)
        .collect(Collectors.toCollection(HashSet::new));
  }

  private static String runId(Path file) {
    return part(file, "run");
  }

  private static String ending(Path file) {
    return part(file, "ending");
  }

  private static String part(Path file, String group) {
    Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
    return name.matches() ? name.group(group) : "";
  }

  /** Returns a text as a part of a file's name. */
  public static String safe(String text) {
    return text.substring(0, Math.min(60, text.length())).replaceAll("[^A-Za-z0-9_-]", "_");
  }
}
