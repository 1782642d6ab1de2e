package io.orcastrike.importer.internal.write;

import static io.orcastrike.importer.internal.code.Expression.call;
import static io.orcastrike.importer.internal.code.Expression.text;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;

import io.orcastrike.api.internal.PercentEncoding;
import io.orcastrike.importer.internal.code.Expression;
import io.orcastrike.importer.internal.code.Expression.Call;
import io.orcastrike.importer.internal.code.Expression.Chain;
import io.orcastrike.importer.internal.code.Expression.Concatenation;
import io.orcastrike.importer.internal.code.Expression.JsonBlock;
import io.orcastrike.importer.internal.code.Expression.Text;
import io.orcastrike.importer.internal.code.Expression.Wrap;
import io.orcastrike.importer.internal.code.Expression.Wrapped;
import io.orcastrike.importer.internal.code.Symbol;
import io.orcastrike.importer.internal.correlate.CallValues;
import io.orcastrike.importer.internal.correlate.RecordedForm;
import io.orcastrike.importer.internal.correlate.Secrets;
import io.orcastrike.importer.internal.correlate.Variables;
import io.orcastrike.importer.internal.read.Exchange;
import io.orcastrike.importer.internal.read.Field;
import io.orcastrike.importer.internal.read.JsonScalars;
import io.orcastrike.importer.internal.read.RecordedBody.InFile;
import io.orcastrike.importer.internal.read.RecordedBody.Inline;
import io.orcastrike.importer.internal.read.RecordedBody.Multipart;
import io.orcastrike.importer.internal.read.RecordedBody.Part;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Writes the headers, query and body of a call. It uses {@code query}, {@code form} and the like
 * where they produce the recorded bytes, and the recorded text otherwise.
 *
 * <p>Used by one thread, once.
 */
record RequestWriter(
    Exchange exchange, RequestHeaders headersOfVisit, Variables variables, CallValues values) {
  /** A query or form with more fields is written as text, which takes no room in the method. */
  private static final int MAX_FIELDS = 100;

  List<Call> headers() {
    List<Call> calls = new ArrayList<>();
    headersOfVisit.of(exchange).forEach((name, value) -> calls.add(header(name, value)));
    values.scriptCookies().ifPresent(cookies -> calls.add(call("header", text("Cookie"), cookies)));
    return List.copyOf(calls);
  }

  private Call header(String name, String value) {
    if (name.equalsIgnoreCase("Authorization") && value.contains(" ")) {
      String[] parts = value.split(" +", 2);
      return authorization(parts[0], parts[1]);
    }
    return call("header", text(name), headerValue(name, value));
  }

  private Expression headerValue(String name, String value) {
    if (name.equalsIgnoreCase("Cookie")) {
      return values.cookies(value);
    }
    if (name.equals("Accept") && headersOfVisit.repeatedAccept().equals(Optional.of(value))) {
      return Symbol.ACCEPT;
    }
    boolean isConstant =
        name.matches("(?i)accept.*|user-agent|host|origin|content-.*|x-requested-with");
    return isConstant ? text(value) : values.header(new Field(name, value));
  }

  private Call authorization(String scheme, String credentials) {
    if (scheme.equals("Basic")
        && credentials.matches("[A-Za-z0-9+/]+={0,2}")
        && credentials.length() % 4 == 0) {
      Inline login = Inline.of(new String(Base64.getDecoder().decode(credentials), ISO_8859_1));
      String[] both = login.text().split(":", 2);
      if (both.length == 2 && login.isUtf8()) {
        boolean isKey = both[1].isEmpty() || Secrets.isKey(new Field("user", both[0]));
        return call(
            "basicAuth",
            values.string(new Field(isKey ? "apiKey" : "user", both[0]), true),
            values.string(new Field("password", both[1]), true));
      }
    }
    Expression token = values.string(new Field("token", credentials), false);
    return scheme.equals("Bearer")
        ? call("bearer", token)
        : call("header", text("Authorization"), new Concatenation(text(scheme + " "), token));
  }

  List<Call> query() {
    int at = exchange.address().indexOf('?');
    if (at < 0) {
      return List.of();
    }
    String query = exchange.address().substring(at + 1);
    List<Field> fields = Field.parse(query);
    if (fields.size() > MAX_FIELDS || !isEncodedBy(PercentEncoding::encode, query)) {
      return List.of(call("rawQuery", values.encodedFields(query)));
    }
    boolean isLogin = values.hasPassword(fields);
    return fields.stream()
        .map(each -> call("query", values.embed(each.name()), values.value(each, isLogin)))
        .toList();
  }

  /** Returns the form of an earlier page, filled in as the request has it. */
  Expression filledIn(RecordedForm form) {
    Expression blank =
        variables.response(form.page()).invoke("page").invoke("form", form.selector(values));
    List<Call> changes = new ArrayList<>();
    if (!form.button().isEmpty()) {
      changes.add(call("press", text(form.button())));
    }
    form.cleared().forEach(name -> changes.add(call("without", values.embed(name))));
    boolean isLogin = values.hasPassword(form.filled());
    Set<String> unfilled = new HashSet<>(form.fields());
    for (Field field : form.filled()) {
      String method = unfilled.remove(field.name()) ? "with" : "add";
      changes.add(call(method, values.embed(field.name()), values.value(field, isLogin)));
    }
    if (!form.files().isEmpty()) {
      changes.add(call("attach", form.files().stream().map(file -> part(file, isLogin)).toList()));
    }
    return new Chain(blank, changes, Wrap.IF_LONG);
  }

  List<Call> body() {
    String type = exchange.header("Content-Type");
    return switch (exchange.content()) {
      case Inline body -> inline(body, type);
      case InFile file -> List.of(body(path(file), type));
      case Multipart form -> List.of(multipart(form, type));
    };
  }

  private static Call body(Expression content, String type) {
    return call("body", wrapped(content), wrapped(text(type)));
  }

  private List<Call> inline(Inline body, String type) {
    String text = body.text();
    Call header = call("header", text("Content-Type"), text(type));
    if (text.isEmpty()) {
      return type.isEmpty() ? List.of() : List.of(header);
    }
    Optional<JsonScalars> json =
        body.isUtf8() && !type.isEmpty() ? JsonScalars.parse(text) : Optional.empty();
    if (json.isPresent()) {
      Call content = json(json.get());
      return type.equals("application/json") ? List.of(content) : List.of(header, content);
    }
    boolean isForm = exchange.sends(Field.FORM) && text.matches("(?s)[^\\s<{\"=]*=.*");
    if (isForm && isEncodedBy(Field::formEncode, text) && Field.parse(text).size() <= MAX_FIELDS) {
      Call content = form(Field.parse(text));
      return type.equals(Field.FORM) ? List.of(content) : List.of(header, content);
    }
    Expression content = isForm ? values.encodedFields(text) : values.content(text);
    boolean isPlainText = body.isUtf8() && !type.matches("(?is).*charset=(?!\"?utf-8).*");
    return List.of(body(isPlainText ? content : bytes(content, body), type));
  }

  /** Writes JSON as a format, with a placeholder for each key and value that varies. */
  private Call json(JsonScalars json) {
    boolean isLogin = values.hasPassword(json.fields());
    StringBuilder format = new StringBuilder();
    List<Expression> arguments = new ArrayList<>();
    int from = 0;
    for (JsonScalars.Scalar each : json.scalars()) {
      Expression value =
          switch (each.kind()) {
            case KEY -> values.embed(each.field().value());
            case STRING -> values.value(each.field(), isLogin);
            case INTEGER -> values.string(each.field(), isLogin);
          };
      if (!(value instanceof Text)) {
        format.append(json.text().substring(from, each.from()).replace("%", "%%")).append("%s");
        arguments.add(
            each.kind() == JsonScalars.Kind.INTEGER ? Symbol.LONG.invoke("valueOf", value) : value);
        from = each.to();
      }
    }
    if (arguments.isEmpty()) {
      return call("json", new JsonBlock(json.text()));
    }
    arguments.set(0, new Wrapped(arguments.getFirst(), Wrap.ALWAYS));
    arguments.addFirst(new JsonBlock(format + json.text().substring(from).replace("%", "%%")));
    return call("json", arguments);
  }

  private Call form(List<Field> fields) {
    boolean isLogin = values.hasPassword(fields);
    List<Expression> arguments = new ArrayList<>();
    for (Field field : fields) {
      arguments.add(wrapped(values.embed(field.name())));
      arguments.add(values.value(field, isLogin));
    }
    return call("form", arguments);
  }

  private Call multipart(Multipart form, String type) {
    if (!type.isEmpty() && !exchange.sends("multipart/form-data")) {
      throw new IllegalArgumentException("unsupported Content-Type for --form: " + type);
    }
    boolean isLogin =
        values.hasPassword(form.parts().stream().map(each -> new Field(each.name(), "")).toList());
    return call(
        "multipart", form.parts().stream().map(each -> wrapped(part(each, isLogin))).toList());
  }

  private Expression part(Part part, boolean isLogin) {
    Expression name = values.embed(part.name());
    Expression type = text(part.type());
    String fileName = part.fileName();
    return switch (part.content()) {
      case InFile file when file.path().replaceFirst(".*/", "").equals(fileName) ->
          Symbol.PART.invoke("file", name, path(file), type);
      case InFile file ->
          Symbol.PART.invoke("file", name, text(String.valueOf(fileName)), path(file), type);
      case Inline content when fileName != null ->
          Symbol.PART.invoke(
              "file", name, text(fileName), bytes(values.content(content.text()), content), type);
      case Inline content -> {
        Field field = new Field(part.name(), content.text());
        yield part.type().isEmpty() && content.isUtf8()
            ? Symbol.PART.invoke("field", name, values.value(field, isLogin))
            : Symbol.PART.invoke(
                "field", name, bytes(values.string(field, isLogin), content), type);
      }
    };
  }

  private static Expression path(InFile file) {
    return Symbol.PATH.invoke("of", text(file.path()));
  }

  /** Encodes a string as the recorded content was. */
  private static Expression bytes(Expression string, Inline recorded) {
    return string.invoke("getBytes", recorded.isUtf8() ? Symbol.UTF_8 : Symbol.ISO_8859_1);
  }

  private static Expression wrapped(Expression argument) {
    return new Wrapped(argument, Wrap.IF_LONG);
  }

  /** Tells whether encoding the decoded fields gives the same text again. */
  private static boolean isEncodedBy(UnaryOperator<String> encode, String text) {
    return !text.isEmpty()
        && Field.parse(text).stream()
            .map(field -> encode.apply(field.name()) + "=" + encode.apply(field.value()))
            .collect(joining("&"))
            .equals(text);
  }
}
