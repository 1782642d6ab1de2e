package io.orcastrike.importer.internal.read;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The body of a recorded request. */
public sealed interface RecordedBody {
  Inline NONE = new Inline("", true);

  /** Returns the body for bytes, given as one character each. */
  static RecordedBody of(String bytes, String type) {
    List<Part> parts = Multipart.parse(bytes, type);
    return parts.isEmpty() ? Inline.of(bytes) : new Multipart(parts);
  }

  /** The content of a whole body or of a part. */
  sealed interface Content extends RecordedBody {}

  /**
   * Any bytes, as text.
   *
   * @param isUtf8 whether they are valid UTF-8; otherwise the text has one character per byte
   */
  record Inline(String text, boolean isUtf8) implements Content {
    /** Decodes bytes that are given as one character each. */
    public static Inline of(String bytes) {
      byte[] content = bytes.getBytes(ISO_8859_1);
      String text = new String(content, UTF_8);
      return Arrays.equals(text.getBytes(UTF_8), content)
          ? new Inline(text, true)
          : new Inline(bytes, false);
    }
  }

  /** A file that the test reads when it runs. */
  record InFile(String path) implements Content {}

  /**
   * A part of a multipart form.
   *
   * @param fileName null for a field
   * @param type empty if it has none
   */
  record Part(String name, @Nullable String fileName, String type, Content content) {
    /** Returns the text of a field; empty for a file. */
    String value() {
      return fileName == null && content instanceof Inline inline ? inline.text() : "";
    }
  }

  /** A form of type {@code multipart/form-data}. */
  record Multipart(List<Part> parts) implements RecordedBody {
    private static final Pattern BOUNDARY =
        Pattern.compile("(?i)multipart/form-data;.*boundary=\"?([^\";]+).*");
    private static final Pattern PART =
        Pattern.compile(
            "(?is)\r\ncontent-disposition: form-data; name=\"([^\"]*)\"(?:; filename=\"([^\"]*)\")?"
                + "(?:\r\ncontent-type: ([^\r]*))?\r\n\r\n(.*)");

    String urlEncoded() {
      return parts.stream()
          .map(part -> Field.formEncode(part.name()) + "=" + Field.formEncode(part.value()))
          .collect(joining("&"));
    }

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
        if (!part.matches() || !Inline.of(part.group(1) + " " + part.group(2)).isUtf8()) {
          return List.of();
        }
        parts.add(
            recorded(
                Inline.of(part.group(1)).text(),
                part.group(2) == null ? null : Inline.of(part.group(2)).text(),
                Objects.requireNonNullElse(part.group(3), ""),
                Inline.of(part.group(4))));
      }
      return pieces[pieces.length - 1].startsWith("--") ? parts : List.of();
    }

    /**
     * Returns a part. Browsers record the name of an uploaded file, but not its content. The name's
     * directory is ignored, or a recording could make the test upload any file of the machine.
     */
    static Part recorded(String name, @Nullable String fileName, String type, Inline content) {
      return fileName == null || fileName.isEmpty() || !content.text().isEmpty()
          ? new Part(name, fileName, type, content)
          : new Part(name, fileName, type, new InFile(fileName.replaceFirst("(?s).*[/\\\\:]", "")));
    }
  }
}
