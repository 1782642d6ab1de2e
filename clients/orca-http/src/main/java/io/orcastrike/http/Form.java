package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.orcastrike.api.internal.CheckReturnValue;
import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.encoding.ValueText;
import io.orcastrike.http.internal.html.HtmlForm;
import io.orcastrike.http.internal.html.HtmlForm.Button;
import io.orcastrike.http.internal.html.HtmlForm.Entry;
import io.orcastrike.http.internal.html.HtmlForm.Kind;
import io.orcastrike.http.internal.html.PageContext;
import io.orcastrike.http.internal.html.WebCharsets;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An HTML form with everything a browser would send, including hidden fields. Its first submit
 * button is pressed, as by Enter, unless you {@link #press} another.
 *
 * <p>Immutable.
 */
public final class Form {
  private static final int LAST = Integer.MAX_VALUE;

  private final HtmlForm html;
  private final @Nullable Button pressed;
  private final List<Field> fields;

  /** An entry, and the file that the test chose for it. */
  private record Field(Entry entry, @Nullable Part part) {
    Field(Entry entry) {
      this(entry, null);
    }

    boolean isValueOf(String name) {
      return entry.name().equals(name) && entry.kind() != Kind.COMPANION;
    }
  }

  private Form(HtmlForm html, @Nullable Button pressed, Stream<Field> fields) {
    this.html = html;
    this.pressed = pressed;
    this.fields = fields.sorted(Comparator.comparingInt(each -> each.entry().place())).toList();
  }

  static Form of(HtmlForm html) {
    Button first = html.buttons().isEmpty() ? null : html.buttons().getFirst();
    Form form = new Form(html, first, html.entries().stream().map(Field::new));
    return first == null || first.isDisabled() ? form : form.press(first);
  }

  /**
   * Returns a copy in which the field has this one value. If a checkbox has the name and the value,
   * it is ticked and the others stay as they are. If a submit button has the name, it is pressed. A
   * hidden field that shares its name with a visible one, such as a checkbox, is still sent.
   *
   * @param value taken as by {@link HttpCall#query}. A collection replaces all values of the field,
   *     so it also unticks the checkboxes that it does not name
   * @throws NoSuchElementException if the page has no such field; lists the available fields
   */
  @CheckReturnValue
  public Form with(String name, Object value) {
    if (ValueText.unwrap(value) instanceof Collection<?> values) {
      return withOnly(name, ValueText.each(values, name));
    }
    String text = ValueText.of(value, name);
    Entry box = checkbox(name, text);
    if (box != null) {
      Stream<Field> others = fields.stream().filter(each -> !each.entry().equals(box));
      return new Form(html, pressed, Stream.concat(Stream.of(new Field(box)), others));
    }
    Optional<Button> button = button(each -> each.name().equals(name) && each.value().equals(text));
    if (button.isEmpty() && !html.places().containsKey(name)) {
      button = button(each -> each.name().equals(name));
    }
    // Pressing an image again would reset its other coordinate.
    Form form =
        button.filter(each -> !each.equals(pressed) || !has(name)).map(this::press).orElse(this);
    return form.set(name, text);
  }

  private Form withOnly(String name, List<String> values) {
    Form form = without(name);
    for (int i = 0; i < values.size(); i++) {
      String text = values.get(i);
      form = i == 0 || checkbox(name, text) != null ? form.with(name, text) : form.add(name, text);
    }
    return form;
  }

  private @Nullable Entry checkbox(String name, String value) {
    for (Entry box : html.checkboxes()) {
      if (box.name().equals(name) && box.value().equals(value)) {
        return box;
      }
    }
    return null;
  }

  /**
   * Returns a copy with a file chosen, such as {@code Part.file("photo", path, "image/png")}. As in
   * browsers, only a multipart form sends its content; others send its name.
   *
   * @param files one, or several for a field that takes several
   * @throws NoSuchElementException if the page has no field with a part's name
   */
  @CheckReturnValue
  public Form attach(Part... files) {
    Form form = this;
    for (Part file : files) {
      form = form.without(file.name());
    }
    Stream<Field> chosen =
        Stream.of(files)
            .map(
                file ->
                    new Field(
                        new Entry(place(file.name()), file.name(), file.fileName(), Kind.FILE),
                        file));
    return new Form(html, pressed, Stream.concat(form.fields.stream(), chosen));
  }

  /**
   * Returns a copy with an extra field, such as one that a script would add, or a further chosen
   * option. It follows the fields of the same name, or else comes last.
   *
   * @param value taken as by {@link HttpCall#query}
   */
  @CheckReturnValue
  public Form add(String name, Object value) {
    int place =
        fields.stream()
            .map(Field::entry)
            .filter(entry -> entry.name().equals(name))
            .mapToInt(Entry::place)
            .max()
            .orElse(LAST);
    Stream<Field> extra =
        ValueText.each(value, name).stream()
            .map(text -> new Field(new Entry(place, name, text, Kind.FIELD)));
    return new Form(html, pressed, Stream.concat(fields.stream(), extra));
  }

  /**
   * Returns a copy without the field, as if its checkboxes were unticked. A hidden field that
   * shares its name with a visible one is still sent.
   *
   * @throws NoSuchElementException if the form has no such field; lists the available fields
   */
  @CheckReturnValue
  public Form without(String name) {
    boolean isButton =
        button(each -> each.name().equals(name)).isPresent()
            || html.buttons().stream().anyMatch(each -> each.labels().getFirst().equals(name));
    if (!isButton && !has(name) && !html.places().containsKey(name)) {
      throw missingField(name, "");
    }
    return new Form(html, pressed, fields.stream().filter(each -> !each.isValueOf(name)));
  }

  /**
   * Returns a copy with another submit button pressed. Its name and value are sent, and its {@code
   * formaction}, {@code formmethod} and {@code formenctype} apply.
   *
   * @param button its name, or else its text, value or id; the first button that matches is pressed
   * @throws NoSuchElementException if the form has no such button; lists the available buttons
   */
  @CheckReturnValue
  public Form press(String button) {
    return html.buttons().stream()
        .filter(each -> !button.isEmpty() && each.labels().contains(button))
        .min(Comparator.comparingInt(each -> each.labels().indexOf(button)))
        .map(this::press)
        .orElseThrow(
            () ->
                missing(
                    "button",
                    button,
                    html.buttons().stream().flatMap(each -> each.labels().stream()),
                    ""));
  }

  private Form press(Button button) {
    Stream<Field> others = fields.stream().filter(each -> each.entry().kind() != Kind.BUTTON);
    return new Form(html, button, Stream.concat(others, button.entries().stream().map(Field::new)));
  }

  /** Finds a button by what it sends, preferring the pressed one. */
  private Optional<Button> button(Predicate<Entry> sends) {
    return Stream.concat(Stream.ofNullable(pressed), html.buttons().stream())
        .filter(each -> each.entries().stream().anyMatch(sends))
        .findFirst();
  }

  private boolean has(String name) {
    return fields.stream().anyMatch(each -> each.entry().name().equals(name));
  }

  /** Gives the first entry of that name the value, and removes the others. */
  private Form set(String name, String value) {
    List<Field> changed = new ArrayList<>(fields);
    int index = fields.stream().map(each -> each.isValueOf(name)).toList().indexOf(true);
    Kind kind =
        html.places().containsKey(name) || index < 0
            ? Kind.FIELD
            : fields.get(index).entry().kind();
    int place = index < 0 ? place(name) : fields.get(index).entry().place();
    changed.removeIf(each -> each.isValueOf(name));
    changed.add(Math.max(0, index), new Field(new Entry(place, name, value, kind)));
    return new Form(html, pressed, changed.stream());
  }

  private int place(String name) {
    Integer place = html.places().get(name);
    if (place == null) {
      throw missingField(name, "; use add(...) for fields added by scripts");
    }
    return place;
  }

  private NoSuchElementException missingField(String name, String hint) {
    Stream<String> buttons =
        html.buttons().stream().flatMap(each -> each.entries().stream()).map(Entry::name);
    return missing("field", name, Stream.concat(html.places().keySet().stream(), buttons), hint);
  }

  private static NoSuchElementException missing(
      String kind, String name, Stream<String> known, String hint) {
    String names =
        known.filter(each -> !each.isEmpty()).distinct().collect(Collectors.joining(", "));
    return new NoSuchElementException(
        "form has no %s %s (%ss: %s)%s"
            .formatted(
                kind, HeaderField.quoted(name), kind, names.isEmpty() ? "none" : names, hint));
  }

  PageContext page() {
    return html.page();
  }

  RequestAddress action() {
    return target().address(html.page());
  }

  boolean isGet() {
    return !target().method().equals("post");
  }

  private HtmlForm.Target target() {
    return pressed == null ? html.target() : pressed.target();
  }

  /** Returns the content type of a POST, without parameters. */
  String encoding() {
    return target().encoding();
  }

  Part[] parts() {
    return fields.stream().map(this::part).toArray(Part[]::new);
  }

  String urlEncoded() {
    return fields.stream()
        .map(each -> urlEncoded(each.entry().name()) + "=" + urlEncoded(each.entry().value()))
        .collect(Collectors.joining("&"));
  }

  private String urlEncoded(String text) {
    return URLEncoder.encode(new String(bytes(text), ISO_8859_1), ISO_8859_1);
  }

  byte[] plainText() {
    return WebCharsets.encode(
        fields.stream()
            .map(
                each ->
                    withCrLf(each.entry().name()) + "=" + withCrLf(each.entry().value()) + "\r\n")
            .collect(Collectors.joining()),
        html.charset());
  }

  private Part part(Field field) {
    Entry entry = field.entry();
    Part part = field.part();
    if (part == null) {
      part =
          entry.kind() == Kind.FILE
              ? Part.noFile(entry.name())
              : Part.encodedField(entry.name(), bytes(entry.value()));
    }
    return part.inForm(withCrLf(entry.name()), html.charset());
  }

  private byte[] bytes(String text) {
    return WebCharsets.encode(withCrLf(text), html.charset());
  }

  private static String withCrLf(String text) {
    return text.replace("\r\n", "\n").replace('\r', '\n').replace("\n", "\r\n");
  }
}
