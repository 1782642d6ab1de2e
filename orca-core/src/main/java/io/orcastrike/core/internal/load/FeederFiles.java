package io.orcastrike.core.internal.load;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.Inspection;
import io.orcastrike.api.Row;
import io.orcastrike.api.internal.Formats;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Reads the rows of feeders from the class path of their test. */
public final class FeederFiles {
  private static final byte[] BYTE_ORDER_MARK = "\ufeff".getBytes(StandardCharsets.UTF_8);

  /** Matches what a class path name must not contain: a leading slash or a "./" segment. */
  private static final Pattern HERE = Pattern.compile("^/|(?<![^/])\\./");

  private static final WeakReference<FileRows> NOTHING = new WeakReference<>(null);

  /** So that a leader and its drones in one process share one copy. */
  private static final Map<Inspection.Source<Row>, WeakReference<FileRows>> READ = new HashMap<>();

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
                  (text, name) -> CsvReader.rows(text, name, csv.separator(), csv.columns()));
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
  private static List<Row> read(
      Inspection.Source<Row> source,
      String resource,
      ClassLoader tests,
      BiFunction<byte[], String, FileRows> reader) {
    synchronized (READ) {
      try {
        byte[] text = text(resource, tests);
        FileRows cached = READ.getOrDefault(source, NOTHING).get();
        if (cached != null && cached.isOf(text)) {
          return cached;
        }
        requireUtf8(text, resource);
        FileRows rows = reader.apply(text, resource);
        READ.values().removeIf(old -> old.refersTo(null));
        READ.put(source, new WeakReference<>(rows));
        return rows;
      } catch (OutOfMemoryError e) {
        throw new IllegalArgumentException(
            ("feeder file \"%s\" does not fit in the heap of %s MB; reading a file takes up to"
                 + " three times its size, so raise -Xmx (for the orca command, in ORCA_JAVA_OPTS)"
                 + " or use a smaller file; a file can have at most 2 GB")
                .formatted(resource, Formats.count(Runtime.getRuntime().maxMemory() >> 20)),
            e);
      }
    }
  }

  private static byte[] text(String resource, ClassLoader tests) {
    String name = HERE.matcher(resource).replaceAll("");
    try (InputStream in = tests.getResourceAsStream(name)) {
      if (in == null) {
        throw new IllegalArgumentException(
            ("feeder file \"%s\" not found on the test class path; put it next to the test's"
                 + " classes or .java file; if it is there, list it in a //FILES line at the top of"
                 + " the .java file")
                .formatted(resource));
      }
      byte[] text = in.readAllBytes();
      boolean hasMark = Arrays.mismatch(text, BYTE_ORDER_MARK) == BYTE_ORDER_MARK.length;
      return hasMark ? Arrays.copyOfRange(text, BYTE_ORDER_MARK.length, text.length) : text;
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot read feeder file \"%s\"".formatted(resource), e);
    }
  }

  /** Rejects other charsets, which would garble the text. */
  private static void requireUtf8(byte[] text, String resource) {
    CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    ByteBuffer from = ByteBuffer.wrap(text);
    CharBuffer to = CharBuffer.allocate(8192);
    CoderResult result;
    do {
      result = decoder.decode(from, to.clear(), true);
    } while (result.isOverflow());
    if (result.isError()) {
      boolean isUtf16 = from.position() == 0 && (text[0] == (byte) 0xff || text[0] == (byte) 0xfe);
      throw new IllegalArgumentException(
          "%s, line %s: invalid UTF-8; convert the file, for example with \"iconv -f %s -t UTF-8\""
              .formatted(
                  resource,
                  FileRows.lineAt(text, from.position()),
                  isUtf16 ? "UTF-16" : "ISO-8859-1"));
    }
  }
}
