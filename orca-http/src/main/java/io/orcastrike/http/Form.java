package io.orcastrike.http;

import io.orcastrike.http.encoding.FormEncoding;
import io.orcastrike.http.encoding.HeaderField;
import io.orcastrike.http.encoding.RequestAddress;
import io.orcastrike.http.wire.Origin;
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
 * A form of a page: where it leads, and all that a browser would send, hidden fields too.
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

  /** Takes a form of a page, with its first button pressed, as the key Enter does it. */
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
   * Returns the form with this one value in a field, or with another button pressed.
   *
   * @throws NoSuchElementException if the page has no such field, naming those that there are
   */
  public Form with(String name, Object value) {
    if (!names.contains(name)) {
      throw new NoSuchElementException(
          "a form must have the field %s to fill it in, has %s; add(...) is for those that scripts add"
              .formatted(HeaderField.quoted(name), String.join(", ", names)));
    }
    Field filled = new Field(name, FormEncoding.text(value));
    List<Field> changed = new ArrayList<>(fields);
    if (buttons.contains(name)) {
      changed.removeIf(field -> buttons.contains(field.name()));
    }
    // A button, or a box that was not ticked, has no place yet.
    int place = changed.stream().map(Field::name).toList().indexOf(name);
    changed.removeIf(field -> field.name().equals(name));
    changed.add(place < 0 ? changed.size() : place, filled);
    return new Form(this, changed);
  }

  /** Returns the form with one more field, as scripts add them. */
  public Form add(String name, Object value) {
    List<Field> more = new ArrayList<>(fields);
    more.add(new Field(name, FormEncoding.text(value)));
    return new Form(this, more);
  }

  /** Returns the form without any value of a field, as when its boxes are unticked. */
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
