package io.orcastrike.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;

/** Credentials that name the place where they were planted, and the search for them. */
final class Markers {
  private static final String STEM = "Zq7xMark";
  private static final Pattern MARKER = Pattern.compile("(?i)" + STEM + "([a-z]*)");
  private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]{12,}+");

  private Markers() {}

  /** Returns the marker for a place, whose name has only letters. */
  static String of(String place) {
    return STEM + place;
  }

  /** Returns the places whose markers are in a text: whole or clipped, plain or in Base64. */
  static Set<String> in(String text) {
    Set<String> places = new TreeSet<>();
    MARKER.matcher(decoded(text)).results().forEach(found -> places.add(found.group(1)));
    return places;
  }

  /** Asserts that no output holds a marker. */
  static void assertNoneIn(Map<String, String> outputs) {
    Map<String, Set<String>> leaks = new TreeMap<>();
    outputs.forEach((name, text) -> leaks.put(name, in(text)));
    leaks.values().removeIf(Set::isEmpty);
    assertThat(leaks).as("the places that leak, by output").isEmpty();
  }

  /** Returns the content of all files in a folder, by relative path. */
  static Map<String, String> files(Path folder) throws IOException {
    Map<String, String> contents = new TreeMap<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        contents.put(folder.relativize(file).toString(), Files.readString(file, ISO_8859_1));
      }
    }
    return contents;
  }

  private static String decoded(String text) {
    StringBuilder all = new StringBuilder(text);
    for (var run : BASE64.matcher(text).results().toList()) {
      for (int skipped = 0; skipped < 4; skipped++) {
        String rest = run.group().substring(skipped);
        String whole = rest.length() % 4 == 1 ? rest.substring(0, rest.length() - 1) : rest;
        byte[] bytes = Base64.getDecoder().decode(whole);
        all.append('\n').append(new String(bytes, ISO_8859_1)).append('\n').append(inflated(bytes));
      }
    }
    return all.toString();
  }

  private static String inflated(byte[] bytes) {
    ByteArrayOutputStream plain = new ByteArrayOutputStream();
    InputStream packed = new ByteArrayInputStream(bytes);
    try (InputStream in =
        bytes[0] == 0x1f ? new GZIPInputStream(packed) : new InflaterInputStream(packed)) {
      in.transferTo(plain);
    } catch (IOException _) {
      // not compressed
    }
    return plain.toString(ISO_8859_1);
  }
}
