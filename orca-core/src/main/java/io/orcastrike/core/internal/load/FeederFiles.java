package io.orcastrike.core.internal.load;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.Inspection;
import io.orcastrike.api.Row;
import io.orcastrike.api.internal.Formats;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/** Reads the rows of feeders from the class path of their test. */
public final class FeederFiles {
  private static final int MAX_BYTES = 2_000_000_000;

  /** Matches what a class path name must not contain: a leading slash or a "./" segment. */
  private static final Pattern HERE = Pattern.compile("^/|(?<![^/])\\./");

  /** So that a leader and its drones in one process share one copy. */
  private static final Map<Content, WeakReference<FileRows>> READ = new HashMap<>();

  private record Content(Inspection.Source<Row> source, long size, long checksum) {}

  private FeederFiles() {}

  /**
   * Returns all rows of a feeder. Those from {@code setUp} exist only in the test on which it was
   * called, so a run uses {@link SetUpRows#rows}.
   *
   * @throws IllegalArgumentException saying what is wrong with its file, and where
   */
  public static List<?> rows(Feeder<?> feeder, ClassLoader tests) {
    List<?> rows =
        switch (Inspection.source(feeder)) {
          case Inspection.Source.Csv csv ->
              read(
                  csv,
                  csv.resource(),
                  tests,
                  text -> CsvRows.of(text, csv.separator(), csv.columns()));
          case Inspection.Source.JsonArray json ->
              read(json, json.resource(), tests, JsonRows::ofArray);
          case Inspection.Source.JsonLines json ->
              read(json, json.resource(), tests, JsonRows::ofLines);
          case Inspection.Source.Rows<?> list -> list.rows();
          case Inspection.Source.FromSetUp made -> made.rows().get();
        };
    if (rows == null || rows.isEmpty()) {
      throw new IllegalArgumentException(feeder + " has no rows");
    }
    return rows;
  }

  /** Returns the rows for a test that chooses among them itself, so none can be reserved. */
  @SuppressWarnings("unchecked") // a feeder's rows are of its type
  public static <T> List<T> sharedRows(Feeder<T> feeder, Supplier<List<?>> rows) {
    if (feeder.isPerUser()
        || feeder.order() == Feeder.Order.ONCE
        || feeder.order() == Feeder.Order.UNTIL_USED_UP) {
      throw new IllegalArgumentException(
          "cannot list the rows of %s: a list would ignore once(), untilUsedUp() or perUser(); remove that call, or use feed(...) and row(...)"
              .formatted(feeder));
    }
    return (List<T>) Collections.unmodifiableList(rows.get());
  }

  /** Reads one file at a time. Callers that read the same content share the rows. */
  private static synchronized List<Row> read(
      Inspection.Source<Row> source,
      String resource,
      ClassLoader tests,
      Function<FileText, FileRows> reader) {
    try {
      Content content = measure(source, resource, tests);
      WeakReference<FileRows> earlier = READ.get(content);
      FileRows rows = earlier == null ? null : earlier.get();
      if (rows == null) {
        try (BufferedInputStream in = open(resource, tests)) {
          rows = reader.apply(FileText.read(in, resource, (int) content.size()));
        }
        READ.values().removeIf(old -> old.refersTo(null));
        READ.put(content, new WeakReference<>(rows));
      }
      return rows;
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot read feeder file \"%s\"".formatted(resource), e);
    } catch (OutOfMemoryError e) {
      throw new IllegalArgumentException(
          ("feeder file \"%s\" does not fit in the heap of %s MB; raise -Xmx to at least twice"
                  + " the file's size (for the orca command, in ORCA_JAVA_OPTS), or use a smaller"
                  + " file")
              .formatted(resource, Formats.count(Runtime.getRuntime().maxMemory() >> 20)),
          e);
    }
  }

  private static Content measure(Inspection.Source<Row> source, String resource, ClassLoader tests)
      throws IOException {
    try (var in = new CheckedInputStream(open(resource, tests), new CRC32C())) {
      long size = in.available() > MAX_BYTES ? Long.MAX_VALUE : in.skip(MAX_BYTES + 1L);
      if (size > MAX_BYTES) {
        throw new IllegalArgumentException(
            "feeder file \"%s\" is larger than the limit of %s; use fewer rows"
                .formatted(resource, Formats.bytes(MAX_BYTES)));
      }
      return new Content(source, size, in.getChecksum().getValue());
    }
  }

  private static BufferedInputStream open(String resource, ClassLoader tests) {
    InputStream in = tests.getResourceAsStream(HERE.matcher(resource).replaceAll(""));
    if (in == null) {
      throw new IllegalArgumentException(
          ("feeder file \"%s\" not found on the test class path; put it next to the test's classes"
               + " or .java file; if it is there, list it in a //FILES line at the top of the .java"
               + " file")
              .formatted(resource));
    }
    return new BufferedInputStream(in, 1 << 16);
  }
}
