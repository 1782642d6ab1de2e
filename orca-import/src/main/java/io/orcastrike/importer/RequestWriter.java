package io.orcastrike.importer;

import static io.orcastrike.importer.CallWriter.BREAK;
import static io.orcastrike.importer.JavaText.quoted;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.importer.RequestBody.Multipart;
import io.orcastrike.importer.RequestBody.Part;
import io.orcastrike.importer.RequestBody.Text;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the headers, query and body of a call. It uses {@code query}, {@code form} and the like
 * where they produce the recorded bytes, and the recorded text otherwise.
 *
 * <p>Used by one thread, once.
 */
final class RequestWriter {
  private final Exchange exchange;
  private final Variables variables;
  private final int index;
  private final BiFunction<Field, Boolean, String> codeOf;

  /**
   * Creates a writer.
   *
   * @param codeOf returns the code for a value, given whether a password is sent beside it
   */
  RequestWriter(
      Exchange exchange,
      int index,
      Variables variables,
      BiFunction<Field, Boolean, String> codeOf) {
    this.exchange = exchange;
    this.index = index;
    this.variables = variables;
    this.codeOf = codeOf;
  }

  /** Returns the code that configures the client for all calls. */
  static String clientSettings(Visit visit) {
    Set<String> settings = new LinkedHashSet<>();
    new RequestHeaders(visit)
        .shared()
        .forEach(
            (name, value) ->
                settings.add(".header(%s, %s)".formatted(quoted(name), quoted(value))));
    for (Exchange each : visit.exchanges()) {
      settings.addAll(each.curl() == null ? List.of() : each.curl().client());
      if (each.isHttp2() && each.origin().equals(visit.target())) {
        settings.add(".http2()");
      }
    }
    return settings.stream().map(each -> "\n        " + each).collect(Collectors.joining());
  }

  /** Describes how the test's requests differ from the recorded ones. */
  static List<String> differences(Visit visit) {
    Set<String> all = new LinkedHashSet<>(new RequestHeaders(visit).differences());
    for (Exchange each : visit.exchanges()) {
      List<String> own = new ArrayList<>(each.differences());
      if (!each.address().matches("\\w+://[^/?]*[!-~&&[^?\"<>\\\\^`{|}\\[\\]]]*(\\?[!-~]*)?")) {
        own.add("characters that are illegal in a URL are percent-encoded");
      }
      files(each.content()).forEach(file -> own.add("the test needs the file " + file));
      own.forEach(
          what ->
              all.add(
                  "%s %s: %s"
                      .formatted(each.method(), Secrets.masked(each.uri().getRawPath()), what)));
    }
    return List.copyOf(all);
  }

  private static Stream<String> files(RequestBody body) {
    return switch (body) {
      case Text text -> Stream.empty();
      case RequestBody.File file -> Stream.of(file.path());
      case Multipart form -> form.parts().stream().flatMap(part -> files(part.content()));
    };
  }

  String header(String name, String value) {
    if (name.equalsIgnoreCase("Authorization") && value.contains(" ")) {
      String[] parts = value.split(" +", 2);
      return authorization(parts[0], parts[1]);
    }
    String code;
    if (name.equalsIgnoreCase("Cookie")) {
      code = cookies(value);
    } else {
      boolean isConstant = name.matches("(?i)accept.*|user-agent|host|origin|content-.*");
      code = isConstant ? quoted(value) : string(name, value, false);
    }
    return ".header(%s, %s)".formatted(quoted(name), code);
  }

  private String authorization(String scheme, String credentials) {
    if (scheme.equals("Basic")
        && credentials.matches("[A-Za-z0-9+/]+={0,2}")
        && credentials.length() % 4 == 0) {
      Text login = Text.of(new String(Base64.getDecoder().decode(credentials), ISO_8859_1));
      String[] both = login.text().split(":", 2);
      if (both.length == 2 && login.charset().equals(UTF_8)) {
        boolean isKey = both[1].isEmpty() || Secrets.isKey(new Field("user", both[0]));
        return ".basicAuth(%s, %s)"
            .formatted(
                string(isKey ? "apiKey" : "user", both[0], true),
                string("password", both[1], true));
      }
    }
    String token = string("token", credentials, false);
    return scheme.equals("Bearer")
        ? ".bearer(%s)".formatted(token)
        : ".header(\"Authorization\", %s + %s)".formatted(quoted(scheme + " "), token);
  }

  private String cookies(String header) {
    JavaText.Concatenation code = new JavaText.Concatenation();
    for (String piece : header.splitWithDelimiters(";\\s*", -1)) {
      int at = piece.indexOf('=') + 1;
      Field cookie = new Field(piece.substring(0, Math.max(0, at - 1)), piece.substring(at));
      boolean isLogin = at > 0 && !cookie.value().isEmpty() && Secrets.isLoginCookie(cookie);
      String value =
          isLogin
              ? variables.asString(variables.secret(cookie.name(), cookie.value()))
              : string(cookie.name(), cookie.value(), false);
      if (value.equals(quoted(cookie.value()))) {
        code.text(piece);
      } else {
        code.text(piece.substring(0, at)).code(value);
      }
    }
    return code.toString();
  }

  List<String> query() {
    int at = exchange.address().indexOf('?');
    if (at < 0) {
      return List.of();
    }
    String query = exchange.address().substring(at + 1);
    return isEncodedBy(RequestWriter::percentEncoded, query)
        ? arguments(Field.parse(query)).stream().map(".query(%s)"::formatted).toList()
        : List.of(".rawQuery(%s)".formatted(encodedFields(query)));
  }

  List<String> body() {
    String type = exchange.header("Content-Type");
    return switch (exchange.content()) {
      case Text text -> text(text, type);
      case RequestBody.File file -> List.of(call("body", List.of(path(file), quoted(type))));
      case Multipart form -> multipart(form, type);
    };
  }

  private List<String> text(Text body, String type) {
    String text = body.text();
    String header = ".header(\"Content-Type\", %s)".formatted(quoted(type));
    if (text.isEmpty()) {
      return type.isEmpty() ? List.of() : List.of(header);
    }
    boolean isUtf8 = body.charset().equals(UTF_8);
    Optional<JsonTemplate> json =
        isUtf8 && !type.isEmpty() ? JsonTemplate.parse(text) : Optional.empty();
    if (json.isPresent()) {
      boolean isLogin = hasPassword(json.get().fields());
      String code =
          ".json(%s)"
              .formatted(
                  json.get()
                      .arguments(
                          f -> codeOf.apply(f, isLogin),
                          key -> variables.embed(index, key.value()),
                          variables));
      return type.equals("application/json") ? List.of(code) : List.of(header, code);
    }
    boolean isForm = exchange.sends(Field.FORM) && text.matches("(?s)[^\\s<{\"=]*=.*");
    if (isForm && isEncodedBy(RequestWriter::formEncoded, text)) {
      String code = call("form", arguments(Field.parse(text)));
      return type.equals(Field.FORM) ? List.of(code) : List.of(header, code);
    }
    String code = isForm ? encodedFields(text) : variables.embed(index, text);
    return List.of(call("body", List.of(bytes(code, body), quoted(type))));
  }

  private List<String> multipart(Multipart form, String type) {
    boolean isLogin = form.parts().stream().map(Part::name).anyMatch(variables::isPassword);
    String code =
        call("multipart", form.parts().stream().map(each -> part(each, isLogin)).toList());
    if (!type.isEmpty() && !exchange.sends("multipart/form-data")) {
      throw new IllegalArgumentException("unsupported Content-Type for --form: " + type);
    }
    return List.of(code);
  }

  private String part(Part part, boolean isLogin) {
    String name = variables.embed(index, part.name());
    String type = quoted(part.type());
    String fileName = part.fileName();
    if (part.content() instanceof RequestBody.File file) {
      return file.path().replaceFirst(".*/", "").equals(fileName)
          ? "Part.file(%s, %s, %s)".formatted(name, path(file), type)
          : "Part.file(%s, %s, Files.readAllBytes(%s), %s)"
              .formatted(name, quoted(String.valueOf(fileName)), path(file), type);
    }
    Text text = (Text) part.content();
    if (fileName != null) {
      String content = bytes(variables.embed(index, text.text()), text);
      return "Part.file(%s, %s, %s, %s)".formatted(name, quoted(fileName), content, type);
    }
    String value = codeOf.apply(new Field(part.name(), text.text()), isLogin);
    return part.type().isEmpty() && text.charset().equals(UTF_8)
        ? "Part.field(%s, %s)".formatted(name, value)
        : "Part.field(%s, %s, %s)".formatted(name, bytes(variables.asString(value), text), type);
  }

  private static String path(RequestBody.File file) {
    return "Path.of(%s)".formatted(quoted(file.path()));
  }

  private static String bytes(String code, Text body) {
    return "%s.getBytes(%s)"
        .formatted(
            code.equals(quoted(body.text())) ? code : "(" + code + ")",
            body.charset().name().replace('-', '_'));
  }

  private static String call(String method, List<String> arguments) {
    return ".%s(%s%s)".formatted(method, BREAK, String.join(", " + BREAK, arguments));
  }

  /** Encodes a text as the client does in a query or for a placeholder. */
  static String percentEncoded(String text) {
    return formEncoded(text).replace("+", "%20").replace("*", "%2A").replace("%7E", "~");
  }

  private static String formEncoded(String text) {
    return URLEncoder.encode(text, UTF_8);
  }

  /** Tells whether encoding the decoded fields gives the same text again. */
  private static boolean isEncodedBy(UnaryOperator<String> encode, String text) {
    return !text.isEmpty()
        && Field.parse(text).stream()
            .map(field -> encode.apply(field.name()) + "=" + encode.apply(field.value()))
            .collect(Collectors.joining("&"))
            .equals(text);
  }

  /** Returns the code for a query or form as recorded, in which only values that vary are new. */
  private String encodedFields(String text) {
    boolean isLogin = hasPassword(Field.parse(text));
    JavaText.Concatenation code = new JavaText.Concatenation();
    for (String piece : text.splitWithDelimiters("&", -1)) {
      int at = piece.indexOf('=') + 1;
      String value = Field.decode(piece.substring(at));
      String name = at == 0 ? "value" : Field.decode(piece.substring(0, at - 1));
      String replacement = string(name, value, isLogin);
      variables.embedEncoded(index, "", piece.substring(0, at), code);
      if (replacement.equals(quoted(value))) {
        code.text(piece.substring(at));
      } else if (replacement.contains("\" + ") || replacement.contains(" + \"")) {
        variables.embedEncoded(index, name, piece.substring(at), code);
      } else {
        code.code("URLEncoder.encode(%s, UTF_8)".formatted(replacement));
      }
    }
    return code.toString();
  }

  /** Returns each field as two arguments. */
  private List<String> arguments(List<Field> fields) {
    boolean isLogin = hasPassword(fields);
    return fields.stream()
        .map(each -> variables.embed(index, each.name()) + ", " + codeOf.apply(each, isLogin))
        .toList();
  }

  private boolean hasPassword(List<Field> fields) {
    return fields.stream().map(Field::name).anyMatch(variables::isPassword);
  }

  private String string(String name, String value, boolean isLogin) {
    return variables.asString(codeOf.apply(new Field(name, value), isLogin));
  }
}
