package io.orcastrike.importer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The body of a recorded request. */
sealed interface RequestBody {
  Text NONE = new Text("", UTF_8);

  /** Returns the body for bytes, given as one character each. */
  static RequestBody of(String bytes, String type) {
    List<Part> parts = Multipart.parse(bytes, type);
    return parts.isEmpty() ? Text.of(bytes) : new Multipart(parts);
  }

  /** Any bytes: as UTF-8 if they are valid in it, otherwise as ISO-8859-1. */
  record Text(String text, Charset charset) implements RequestBody {
    static Text of(String bytes) {
      byte[] content = bytes.getBytes(ISO_8859_1);
      String text = new String(content, UTF_8);
      return Arrays.equals(text.getBytes(UTF_8), content)
          ? new Text(text, UTF_8)
          : new Text(bytes, ISO_8859_1);
    }
  }

  /** A file that the test reads when it runs. */
  record File(String path) implements RequestBody {}

  /**
   * A part of a multipart form.
   *
   * @param fileName null for a field
   * @param type empty if it has none
   * @param content text or a file
   */
  record Part(String name, @Nullable String fileName, String type, RequestBody content) {}

  /** A form of type {@code multipart/form-data}. */
  record Multipart(List<Part> parts) implements RequestBody {
    private static final Pattern BOUNDARY =
        Pattern.compile("(?i)multipart/form-data;.*boundary=\"?([^\";]+).*");
    private static final Pattern PART =
        Pattern.compile(
            "(?is)\r\ncontent-disposition: form-data; name=\"([^\"]*)\"(?:; filename=\"([^\"]*)\")?"
                + "(?:\r\ncontent-type: ([^\r]*))?\r\n\r\n(.*)");

    /** Returns no parts unless they describe the whole body, which is then sent as it is. */
    private static List<Part> parse(String bytes, String type) {
      Matcher boundary = BOUNDARY.matcher(type);
      if (!boundary.matches()) {
        return List.of();
      }
      String[] pieces = ("\r\n" + bytes).split(Pattern.quote("\r\n--" + boundary.group(1)), -1);
      List<Part> parts = new ArrayList<>();
      for (int i = 1; i < pieces.length - 1; i++) {
        // Firefox omits the line break after a file, along with its content.
        Matcher part =
            PART.matcher(pieces[i].contains("\r\n\r\n") ? pieces[i] : pieces[i] + "\r\n");
        if (!part.matches() || !Text.of(part.group(1)).charset().equals(UTF_8)) {
          return List.of();
        }
        parts.add(
            recorded(
                Text.of(part.group(1)).text(),
                part.group(2) == null ? null : Text.of(part.group(2)).text(),
                Objects.requireNonNullElse(part.group(3), ""),
                Text.of(part.group(4))));
      }
      return pieces[pieces.length - 1].startsWith("--") ? parts : List.of();
    }

    /**
     * Returns a part. Browsers record the name of an uploaded file, but not its content. The name's
     * directory is ignored, or a recording could make the test upload any file of the machine.
     */
    static Part recorded(String name, @Nullable String fileName, String type, Text content) {
      return fileName == null || fileName.isEmpty() || !content.text().isEmpty()
          ? new Part(name, fileName, type, content)
          : new Part(name, fileName, type, new File(fileName.replaceFirst("(?s).*[/\\\\:]", "")));
    }
  }
}
