package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.http.internal.encoding.ValueText;
import io.orcastrike.http.internal.exchange.BodyFiles;
import io.orcastrike.http.internal.exchange.CallBody;
import io.orcastrike.http.internal.html.WebCharsets;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A part of a multipart form: a field or a file.
 *
 * <p>Immutable.
 */
public final class Part {
  private static final String BINARY = "application/octet-stream";
  private static final CallBody LINE_END = new CallBody.Bytes("\r\n".getBytes(UTF_8));

  private final String name;
  private final @Nullable String fileName;
  private final @Nullable String type;

  /** One body, except that a field is sent once for each of its values. */
  private final Function<BodyFiles, List<CallBody>> content;

  private final Charset charset;

  private Part(String name, @Nullable String fileName, @Nullable String type, CallBody content) {
    this(name, fileName, type, _ -> List.of(content), UTF_8);
  }

  private Part(
      String name,
      @Nullable String fileName,
      @Nullable String type,
      Function<BodyFiles, List<CallBody>> content,
      Charset charset) {
    this.charset = charset;
    this.name = name;
    this.fileName = fileName;
    this.type =
        type == null || type.isEmpty() ? null : new HeaderField("Content-Type", type).value();
    this.content = content;
  }

  /** Returns a field of a form. The value is taken as by {@link HttpCall#query}. */
  public static Part field(String name, Object value) {
    List<CallBody> values =
        ValueText.each(value, name).stream()
            .<CallBody>map(text -> new CallBody.Bytes(text.getBytes(UTF_8), true))
            .toList();
    return new Part(name, null, null, _ -> values, UTF_8);
  }

  static Part encodedField(String name, byte[] value) {
    return new Part(name, null, null, new CallBody.Bytes(value));
  }

  /** Returns what browsers send for a file field in which nothing is chosen. */
  static Part noFile(String name) {
    return file(name, "", new byte[0], BINARY);
  }

  /** Returns a field with a content type, such as JSON beside a file. An empty type sends none. */
  public static Part field(String name, byte[] content, String type) {
    return new Part(name, null, type, new CallBody.Bytes(content.clone()));
  }

  /**
   * Returns a file part with the file's own name. The call that sends it finds the file as {@link
   * HttpCall#body(Path, String)} does.
   */
  public static Part file(String name, Path file) {
    return file(name, file, BINARY);
  }

  /** Returns a file part with the given content type. */
  public static Part file(String name, Path file, String type) {
    return file(name, String.valueOf(file.getFileName()), file, type);
  }

  /** Returns a file part that is sent under another name. */
  public static Part file(String name, String fileName, Path file, String type) {
    return new Part(name, fileName, type, files -> List.of(files.find(file)), UTF_8);
  }

  /** Returns a file made of bytes. */
  public static Part file(String name, String fileName, byte[] content, String type) {
    return new Part(name, fileName, type, new CallBody.Bytes(content.clone()));
  }

  /** Returns the part's boundary and headers, including the blank line. */
  byte[] head(String boundary) {
    StringBuilder head = new StringBuilder("--" + boundary + "\r\n");
    head.append("Content-Disposition: form-data; name=\"").append(escaped(name)).append('"');
    if (fileName != null) {
      head.append("; filename=\"").append(escaped(fileName)).append('"');
    }
    if (type != null) {
      head.append("\r\nContent-Type: ").append(type);
    }
    return WebCharsets.encode(head.append("\r\n\r\n").toString(), charset);
  }

  /** Returns a copy for a form whose names are in the given charset. */
  Part inForm(String fieldName, Charset ofForm) {
    return new Part(fieldName, fileName, type, content, ofForm);
  }

  String name() {
    return name;
  }

  String fileName() {
    return fileName == null ? "" : fileName;
  }

  /** Returns parts as the body of a request. */
  static CallBody multipart(String boundary, List<Part> parts, BodyFiles files) {
    List<CallBody> pieces = new ArrayList<>();
    for (Part part : parts) {
      for (CallBody content : part.content.apply(files)) {
        pieces.add(new CallBody.Bytes(part.head(boundary)));
        pieces.add(content);
        pieces.add(LINE_END);
      }
    }
    pieces.add(new CallBody.Bytes(("--" + boundary + "--\r\n").getBytes(UTF_8)));
    return new CallBody.Multipart(pieces);
  }

  /** Escapes quotes and line breaks as browsers do. */
  private static String escaped(String text) {
    return text.replace("\"", "%22").replace("\r", "%0D").replace("\n", "%0A");
  }
}
