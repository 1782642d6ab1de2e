package io.orcastrike.importer.internal.correlate;

import io.orcastrike.importer.internal.code.Expression;
import io.orcastrike.importer.internal.read.Exchange;
import io.orcastrike.importer.internal.read.Field;
import io.orcastrike.importer.internal.read.RecordedBody.Inline;
import io.orcastrike.importer.internal.read.RecordedBody.Multipart;
import io.orcastrike.importer.internal.read.RecordedBody.Part;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.FormElement;

/**
 * A form of an earlier page that a request has submitted.
 *
 * @param page the page's index among the exchanges
 * @param element the form there
 * @param fields the names of all its fields
 * @param button the label of the pressed button; empty: the first, or one among the filled fields
 * @param cleared names of fields that were not sent, or where the user changed what was selected
 * @param filled what the user, or a script, has changed
 * @param files what the user has chosen to upload
 */
public record RecordedForm(
    int page,
    FormElement element,
    Set<String> fields,
    String button,
    List<String> cleared,
    List<Field> filled,
    List<Part> files) {
  private static final String BUTTONS =
      "input[type=submit], input[type=image], button:not([type=button], [type=reset])";
  private static final String NOT_EDITABLE =
      ":not(input, select, textarea), [type~=(?i)^(hidden|submit|image|button|reset)$]";

  /**
   * Returns the form that could have produced the request; the best match if several. If the
   * recording lacks the body, the form stays as the page has it.
   */
  public static Optional<RecordedForm> find(List<Exchange> before, Exchange request) {
    boolean isGet = request.method().equals("GET");
    List<Field> sent =
        (isGet ? request.query() : request.form()).stream().map(RecordedForm::withCrLf).toList();
    if (sent.isEmpty() && !request.lacksParts()) {
      return Optional.empty();
    }
    List<Part> parts = request.content() instanceof Multipart body ? body.parts() : List.of();
    List<Part> files =
        parts.stream()
            .filter(part -> part.fileName() != null && !part.fileName().isEmpty())
            .toList();
    List<RecordedForm> found = new ArrayList<>();
    for (int i = before.size() - 1; i >= 0 && found.isEmpty(); i--) {
      List<FormElement> forms = before.get(i).isPage() ? before.get(i).page().forms() : List.of();
      for (FormElement form : forms) {
        List<Element> submitters = submitters(form, request);
        Set<String> names = Set.copyOf(form.elements().eachAttr("name"));
        if (submitters.isEmpty()) {
          continue;
        }
        if (request.lacksParts() && !uploads(form).isEmpty()) {
          String button = label(form, submitters.getFirst());
          found.add(new RecordedForm(i, form, names, button, List.of(), List.of(), List.of()));
        } else if (isGet ? yieldsQuery(form, names, sent) : yieldsBody(form, names, sent, parts)) {
          String button = unnamedButton(form, submitters, sent);
          List<Field> defaults = withoutCompanions(form, defaults(form, button.isEmpty()));
          List<Field> chosen = withoutCompanions(form, sent);
          List<String> cleared = cleared(form, defaults, chosen);
          found.add(
              new RecordedForm(
                  i, form, names, button, cleared, changed(defaults, chosen, cleared), files));
        }
      }
    }
    return found.stream().min(Comparator.comparingInt(form -> form.filled().size()));
  }

  /** Returns the selector by which the test finds this form on its page. */
  public Expression selector(CallValues values) {
    return FormSelector.of(element, values);
  }

  /** One path often serves many pages, so a query must have the form's fields and no others. */
  private static boolean yieldsQuery(FormElement form, Set<String> names, List<Field> sent) {
    return sent.stream().map(Field::name).allMatch(names::contains)
        && form.elements().stream()
            .filter(each -> each.is("[type=hidden][name]:not([disabled])"))
            .allMatch(each -> sent.contains(field(each)));
  }

  /** A script may add fields to a body, but a form has no other parts than its files and texts. */
  private static boolean yieldsBody(
      FormElement form, Set<String> names, List<Field> sent, List<Part> parts) {
    List<String> uploads = uploads(form);
    return sent.stream().map(Field::name).anyMatch(names::contains)
        && parts.stream()
            .allMatch(
                part -> part.fileName() == null ? isText(part) : uploads.contains(part.name()));
  }

  private static List<String> uploads(FormElement form) {
    return form.elements().select("input[type=file]").eachAttr("name");
  }

  private static boolean isText(Part part) {
    return part.type().isEmpty() && part.content() instanceof Inline text && text.isUtf8();
  }

  /** Returns the buttons that send the form to the request's URL, or else the form if it does. */
  private static List<Element> submitters(FormElement form, Exchange request) {
    List<Element> buttons = buttons(form);
    return (buttons.isEmpty() ? List.<Element>of(form) : buttons)
        .stream().filter(each -> leadsTo(form, each, request)).toList();
  }

  private static List<Element> buttons(FormElement form) {
    Set<Element> own = new HashSet<>(form.elements());
    return form.root().select(BUTTONS).stream()
        .filter(
            each -> each.hasAttr("form") ? each.attr("form").equals(form.id()) : own.contains(each))
        .toList();
  }

  private static boolean leadsTo(FormElement form, Element button, Exchange request) {
    String own = form.hasAttr("action") ? form.absUrl("action") : form.baseUri();
    String action = button.hasAttr("formaction") ? button.absUrl("formaction") : own;
    boolean isPost = setting(form, button, "method").equalsIgnoreCase("post");
    boolean isMultipart =
        isPost && setting(form, button, "enctype").equalsIgnoreCase("multipart/form-data");
    String ignored = isPost ? "#.*" : "[?#].*";
    return request.method().equals(isPost ? "POST" : "GET")
        && isMultipart == request.content() instanceof Multipart
        && Field.decode(action.replaceFirst(ignored, ""))
            .equals(Field.decode(request.uri().toString().replaceFirst(ignored, "")));
  }

  private static String setting(FormElement form, Element button, String name) {
    return button.hasAttr("form" + name) ? button.attr("form" + name) : form.attr(name);
  }

  /** Returns the label of the pressed button if it sends no field and is not the first. */
  private static String unnamedButton(
      FormElement form, List<Element> submitters, List<Field> sent) {
    if (submitters.stream().anyMatch(each -> sent.contains(field(each)))) {
      return "";
    }
    return submitters.stream()
        .filter(each -> each.attr("name").isEmpty())
        .findFirst()
        .map(each -> label(form, each))
        .orElse("");
  }

  /** Returns the label by which to press a button; empty for the first, which is the default. */
  private static String label(FormElement form, Element button) {
    return buttons(form).indexOf(button) > 0
        ? Stream.of(button.text(), button.val(), button.id())
            .filter(label -> !label.isEmpty())
            .findFirst()
            .orElse("")
        : "";
  }

  private static Field field(Element button) {
    return new Field(button.attr("name"), button.attr("value"));
  }

  /** Returns what the form sends as the page has it. */
  private static List<Field> defaults(FormElement form, boolean withFirstButton) {
    List<Field> buttons = buttons(form).stream().map(RecordedForm::field).toList();
    // jsoup trims the text of a text area, which browsers do not.
    Map<Field, Field> untrimmed = new HashMap<>();
    for (Element area : form.elements().select("textarea")) {
      String name = area.attr("name");
      untrimmed.put(new Field(name, area.val()), new Field(name, area.wholeText()));
    }
    return Stream.concat(
            form.formData().stream()
                .map(field -> new Field(field.key(), field.value()))
                .map(field -> withCrLf(untrimmed.getOrDefault(field, field)))
                .filter(field -> !buttons.contains(field)),
            buttons.stream().limit(withFirstButton ? 1 : 0).filter(each -> !each.name().isEmpty()))
        .toList();
  }

  /** Writes line breaks as a form sends them. */
  private static Field withCrLf(Field field) {
    return new Field(field.name(), field.value().replaceAll("\r\n?|\n", "\r\n"));
  }

  /** Leaves out hidden fields that share a name with a visible one, which a form always sends. */
  private static List<Field> withoutCompanions(FormElement form, List<Field> fields) {
    List<Element> enabled =
        form.elements().stream().filter(each -> each.closest("[disabled]") == null).toList();
    List<String> editable =
        enabled.stream()
            .filter(each -> !each.is(NOT_EDITABLE))
            .map(each -> each.attr("name"))
            .toList();
    List<Field> rest = new ArrayList<>(fields);
    enabled.stream()
        .filter(each -> each.is("[type=hidden]") && editable.contains(each.attr("name")))
        .forEach(each -> rest.remove(field(each)));
    return rest;
  }

  /** Returns the fields whose defaults must be removed. */
  private static List<String> cleared(FormElement form, List<Field> defaults, List<Field> sent) {
    List<String> choices = form.select("input[type=checkbox], select[multiple]").eachAttr("name");
    List<Field> buttons = buttons(form).stream().map(RecordedForm::field).toList();
    // Pressing a button replaces the first one, which then need not be removed.
    boolean isPressed = sent.stream().anyMatch(buttons::contains);
    List<String> added = changed(defaults, sent, List.of()).stream().map(Field::name).toList();
    return defaults.stream()
        .filter(field -> !sent.contains(field) || added.contains(field.name()))
        .filter(field -> !(isPressed && buttons.contains(field)))
        .map(Field::name)
        .filter(
            name ->
                choices.contains(name) || sent.stream().noneMatch(each -> each.name().equals(name)))
        .distinct()
        .toList();
  }

  /** Returns all values of each field that differs from the page's. */
  private static List<Field> changed(List<Field> defaults, List<Field> sent, List<String> cleared) {
    List<String> changed =
        sent.stream()
            .filter(field -> !defaults.contains(field) || cleared.contains(field.name()))
            .map(Field::name)
            .toList();
    return sent.stream().filter(field -> changed.contains(field.name())).toList();
  }
}
