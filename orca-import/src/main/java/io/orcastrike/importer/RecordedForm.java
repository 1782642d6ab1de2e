package io.orcastrike.importer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jsoup.nodes.FormElement;
import org.jsoup.select.Elements;

/**
 * A form of an earlier page that a request has submitted.
 *
 * @param page the page's index among the exchanges
 * @param selector finds the form there
 * @param fields the names of all its fields
 * @param cleared names of checkboxes and lists where the user deselected something
 * @param filled what the user, or a script, has changed
 */
record RecordedForm(
    int page, String selector, Set<String> fields, List<String> cleared, List<Field> filled) {
  private static final String BUTTONS =
      "input[type=submit], input[type=image], button:not([type=button], [type=reset])";

  /** Returns the form whose action is the request's URL; the best match if several. */
  static Optional<RecordedForm> find(List<Exchange> before, Exchange request) {
    boolean isGet = request.method().equals("GET");
    List<Field> sent = isGet ? request.query() : Field.parse(request.body());
    if (sent.isEmpty() || (!isGet && !request.sends("x-www-form-urlencoded"))) {
      return Optional.empty();
    }
    List<RecordedForm> found = new ArrayList<>();
    for (int i = before.size() - 1; i >= 0 && found.isEmpty(); i--) {
      List<FormElement> forms = before.get(i).isPage() ? before.get(i).page().forms() : List.of();
      for (FormElement form : forms) {
        if (leadsTo(form, request, sent)) {
          String selector = forms.size() == 1 && form.id().isEmpty() ? "form" : selector(form);
          Set<String> names = Set.copyOf(form.elements().eachAttr("name"));
          List<String> cleared = cleared(form, sent);
          found.add(new RecordedForm(i, selector, names, cleared, changed(form, sent, cleared)));
        }
      }
    }
    return found.stream().min(Comparator.comparingInt(form -> form.filled().size()));
  }

  /** Returns the shortest unique suffix of the form's CSS path. */
  private static String selector(FormElement form) {
    // jsoup writes child indexes in the locale's digits, but cannot parse them.
    String path =
        Pattern.compile("\\p{Nd}")
            .matcher(form.cssSelector())
            .replaceAll(digit -> String.valueOf(Integer.parseInt(digit.group())));
    for (int at = path.lastIndexOf(" > "); at > 0; at = path.lastIndexOf(" > ", at - 1)) {
      String end = path.substring(at + " > ".length());
      if (form.root().select(end).size() == 1) {
        return end;
      }
    }
    return path;
  }

  private static boolean leadsTo(FormElement form, Exchange request, List<Field> sent) {
    String action = form.hasAttr("action") ? form.absUrl("action") : form.baseUri();
    String address = request.uri().toString();
    List<String> names = form.elements().eachAttr("name");
    return request.method().equals(form.attr("method").equalsIgnoreCase("post") ? "POST" : "GET")
        && action.replaceFirst("[?#].*", "").equals(address.replaceFirst("[?#].*", ""))
        && sent.stream().map(Field::name).anyMatch(names::contains);
  }

  private static List<Field> defaults(FormElement form) {
    return form.formData().stream().map(field -> new Field(field.key(), field.value())).toList();
  }

  private static List<String> cleared(FormElement form, List<Field> sent) {
    List<String> choices = form.select("input[type=checkbox], select[multiple]").eachAttr("name");
    return defaults(form).stream()
        .filter(field -> choices.contains(field.name()) && !sent.contains(field))
        .map(Field::name)
        .distinct()
        .toList();
  }

  /** Returns what differs from the form as the page has it, with its first button pressed. */
  private static List<Field> changed(FormElement form, List<Field> sent, List<String> cleared) {
    Elements buttons = form.select(BUTTONS);
    List<Field> given = new ArrayList<>(defaults(form));
    given.removeIf(field -> buttons.eachAttr("name").contains(field.name()));
    given.removeIf(field -> cleared.contains(field.name()));
    buttons.stream()
        .limit(1)
        .forEach(button -> given.add(new Field(button.attr("name"), button.attr("value"))));
    List<String> changed =
        sent.stream().filter(field -> !given.contains(field)).map(Field::name).toList();
    return sent.stream().filter(field -> changed.contains(field.name())).toList();
  }
}
