package io.orcastrike.importer.internal.read;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.orcastrike.importer.internal.read.RecordedBody.Content;
import io.orcastrike.importer.internal.read.RecordedBody.InFile;
import io.orcastrike.importer.internal.read.RecordedBody.Inline;
import io.orcastrike.importer.internal.read.RecordedBody.Part;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What curl makes of its options for data, forms and files. Values have one character per byte.
 *
 * @param directory the base of relative file names
 */
record CurlBody(Path directory) {
  /** A larger file is not copied into the test, unless curl would change its content. */
  private static final int MAX_COPIED_BYTES = 64 * 1024;

  private static final int MAX_FILE_BYTES = 10_000_000;
  private static final String BINARY = "application/octet-stream";
  private static final String WORD =
      "\\s*+(\"(?:[^\"\\\\]++|\\\\.)*+\"(?=\\s*(?:;|\\z))|[^;]*+)\\s*";
  private static final Pattern CONTENT = Pattern.compile("(?s)([@<]?)" + WORD);
  private static final Pattern ATTRIBUTE =
      Pattern.compile(
          "(?s);\\s*(?:type=((?:[^;]|;(?!\\s*(?:filename|headers|encoder)=))++)|filename=%s)"
              .formatted(WORD));

  /** The types that curl knows by a file's extension. */
  private static final Map<String, String> TYPES =
      Map.of(
          "gif", "image/gif",
          "jpg", "image/jpeg",
          "jpeg", "image/jpeg",
          "png", "image/png",
          "svg", "image/svg+xml",
          "txt", "text/plain",
          "htm", "text/html",
          "html", "text/html",
          "pdf", "application/pdf",
          "xml", "application/xml");

  /** Returns the body for the options {@code --data…} and {@code --json}. */
  RecordedBody of(List<Field> data, String type) {
    Field first = data.getFirst();
    return data.size() == 1
            && first.name().matches("--data-binary|--json")
            && first.value().startsWith("@")
        ? file(first.value().substring(1))
        : RecordedBody.of(joined(data), type);
  }

  /** Returns a small file's content, so that its secrets are found, and refers to any other. */
  RecordedBody file(String name) {
    Path file = directory.resolve(path(name));
    return Files.isRegularFile(file) && file.toFile().length() <= MAX_COPIED_BYTES
        ? Inline.of(read(name))
        : new InFile(path(name));
  }

  /** Joins the values of data options as curl does. */
  String joined(List<Field> data) {
    StringBuilder joined = new StringBuilder();
    for (Field option : data) {
      joined.append(joined.isEmpty() || option.name().equals("--json") ? "" : "&");
      joined.append(bytes(option.name(), option.value()));
    }
    return joined.toString();
  }

  private String bytes(String option, String value) {
    boolean isFile = value.startsWith("@");
    return switch (option) {
      case "--data-raw" -> value;
      case "--data-urlencode" -> urlEncoded(value);
      case "--url-query" -> value.startsWith("+") ? value.substring(1) : urlEncoded(value);
      case "--data-binary", "--json" -> isFile ? read(value.substring(1)) : value;
      default -> isFile ? read(value.substring(1)).replaceAll("[\r\n\0]", "") : value;
    };
  }

  private String urlEncoded(String value) {
    int at = value.contains("=") ? value.indexOf('=') : value.indexOf('@');
    String content = value.substring(at + 1);
    String encoded =
        URLEncoder.encode(value.startsWith("@", at) ? read(content) : content, ISO_8859_1);
    return (at > 0 ? value.substring(0, at) + "=" : "")
        + encoded.replace("*", "%2A").replace("%7E", "~");
  }

  /** Returns the part for a {@code --form} or {@code --form-string}. */
  Part part(Field option) {
    String[] field = option.value().split("=", 2);
    String name = inHeader(field[0]);
    if (field.length < 2 || name.isEmpty()) {
      throw new IllegalArgumentException(option.name() + " must be NAME=CONTENT");
    }
    return option.name().equals("--form-string")
        ? new Part(name, null, "", Inline.of(field[1]))
        : part(name, field[1]);
  }

  private Part part(String name, String value) {
    Matcher content = CONTENT.matcher(value);
    if (!content.lookingAt() || value.matches("(?s)\\(.*|@[^\";]*,.*")) {
      throw new IllegalArgumentException("unsupported --form with nested parts: " + name);
    }
    String kind = content.group(1);
    String word = unquoted(content.group(2));
    String fileName = kind.equals("@") ? path(word).replaceFirst(".*[/\\\\]", "") : null;
    String type = "";
    Matcher attribute = ATTRIBUTE.matcher(value);
    for (int at = content.end(); at < value.length(); at = attribute.end()) {
      if (!attribute.region(at, value.length()).lookingAt()) {
        throw new IllegalArgumentException(
            "unsupported text after ; in --form %s; use --form-string to send it".formatted(name));
      } else if (attribute.group(1) != null) {
        type = unquoted(attribute.group(1));
      } else if (!kind.equals("<")) {
        fileName = inHeader(unquoted(attribute.group(2)));
      }
    }
    if (type.isEmpty()) {
      String ofFile = kind.isEmpty() ? "" : typeOf(word, kind.equals("@") ? BINARY : "");
      type = fileName == null ? ofFile.replace("text/plain", "") : typeOf(fileName, ofFile);
    }
    Content body =
        kind.equals("@") ? new InFile(path(word)) : Inline.of(kind.isEmpty() ? word : read(word));
    return new Part(name, fileName, type, body);
  }

  /** Decodes a name of a part or of its file, which the client sends in UTF-8. */
  private static String inHeader(String bytes) {
    Inline name = Inline.of(bytes);
    if (!name.isUtf8()) {
      throw new IllegalArgumentException("unsupported --form with a name that is not UTF-8");
    }
    return name.text();
  }

  private static String typeOf(String file, String otherwise) {
    String extension = file.replaceFirst("(?s).*\\.|.*", "").toLowerCase(Locale.ROOT);
    return TYPES.getOrDefault(extension, otherwise);
  }

  private static String unquoted(String word) {
    return word.length() > 1 && word.startsWith("\"") && word.endsWith("\"")
        ? word.substring(1, word.length() - 1).replaceAll("\\\\([\\\\\"])", "$1")
        : word.stripTrailing();
  }

  private static String path(String name) {
    if (name.matches("-|\\.|/dev/stdin")) {
      throw new IllegalArgumentException(
          "unsupported: curl reads standard input (%s); name a file instead".formatted(name));
    }
    return Inline.of(name).text();
  }

  /** Returns the content of a file that the command names. */
  String read(String name) {
    Path file = directory.resolve(path(name));
    try {
      if (!Files.isRegularFile(file) || Files.size(file) > MAX_FILE_BYTES) {
        throw new IOException("expected a file of at most 10 MB");
      }
      return Files.readString(file, ISO_8859_1);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "cannot read %s, which the curl command names: %s".formatted(file, e.getMessage()), e);
    }
  }
}
