package io.orcastrike.http;

import io.orcastrike.http.internal.encoding.FormEncoding;
import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.wire.Origin;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.Set;
import org.jsoup.Connection;
import org.jsoup.nodes.FormElement;
import org.jsoup.select.Elements;

/**
 * An HTML form: its action URL and all fields a browser would send, including hidden ones.
 *
 * <p>Immutable.
 */
public final class Form {
  private static final String BUTTONS =
      "input[type=submit], input[type=image], button:not([type=button], [type=reset])";

  private final String page;
  private final String action;
  private final boolean isGet;
  private final boolean isMultipart;
  private final Set<String> names;
  private final Set<String> buttons;
  private final List<Field> fields;

  /** A field and its value. */
  record Field(String name, String value) {}

  private Form(Form of, List<Field> fields) {
    this.page = of.page;
    this.action = of.action;
    this.isGet = of.isGet;
    this.isMultipart = of.isMultipart;
    this.names = of.names;
    this.buttons = of.buttons;
    this.fields = List.copyOf(fields);
  }

  /** Reads a form with its first submit button selected, as pressing Enter would. */
  Form(FormElement form, String page) {
    this.page = page;
    this.action = form.hasAttr("action") ? form.absUrl("action") : form.baseUri();
    this.isGet = !form.attr("method").equalsIgnoreCase("post");
    this.isMultipart = form.attr("enctype").toLowerCase(Locale.ROOT).startsWith("multipart/");
    this.names = new LinkedHashSet<>(form.elements().eachAttr("name"));
    Elements pressed = form.select(BUTTONS);
    this.buttons = Set.copyOf(pressed.eachAttr("name"));
    List<Field> sent = new ArrayList<>();
    for (Connection.KeyVal each : form.formData()) {
      if (!buttons.contains(each.key())) {
        sent.add(new Field(each.key(), each.value()));
      }
    }
    if (!pressed.isEmpty() && pressed.getFirst().hasAttr("name")) {
      sent.add(new Field(pressed.getFirst().attr("name"), pressed.getFirst().attr("value")));
    }
    this.fields = List.copyOf(sent);
  }

  /**
   * Returns a copy with the field set to this value, or with another button pressed.
   *
   * @throws NoSuchElementException if the page has no such field; lists the available fields
   */
  public Form with(String name, Object value) {
    if (!names.contains(name)) {
      throw new NoSuchElementException(
          "form has no field %s (fields: %s); use add(...) for fields added by scripts"
              .formatted(HeaderField.quoted(name), String.join(", ", names)));
    }
    Field filled = new Field(name, FormEncoding.text(value));
    List<Field> changed = new ArrayList<>(fields);
    if (buttons.contains(name)) {
      changed.removeIf(field -> buttons.contains(field.name()));
    }
    // A button or an unchecked box is not in the list yet.
    int place = changed.stream().map(Field::name).toList().indexOf(name);
    changed.removeIf(field -> field.name().equals(name));
    changed.add(place < 0 ? changed.size() : place, filled);
    return new Form(this, changed);
  }

  /** Returns a copy with an extra field, such as one that a script would add. */
  public Form add(String name, Object value) {
    List<Field> more = new ArrayList<>(fields);
    more.add(new Field(name, FormEncoding.text(value)));
    return new Form(this, more);
  }

  /** Returns a copy without the field, as if its checkboxes were unticked. */
  public Form without(String name) {
    return new Form(this, fields.stream().filter(field -> !field.name().equals(name)).toList());
  }

  /** Returns scheme, host and port of the form's page. */
  String origin() {
    Origin origin = RequestAddress.of(page).origin();
    return origin.scheme() + "://" + origin.authority();
  }

  String action() {
    return action;
  }

  boolean isGet() {
    return isGet;
  }

  boolean isMultipart() {
    return isMultipart;
  }

  List<Field> fields() {
    return fields;
  }
}
