package io.orcastrike.http.internal.html;

import io.orcastrike.http.internal.html.HtmlForm.Button;
import io.orcastrike.http.internal.html.HtmlForm.Entry;
import io.orcastrike.http.internal.html.HtmlForm.Kind;
import io.orcastrike.http.internal.html.HtmlForm.Target;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.FormElement;

/**
 * Reads a form by "constructing the entry list" in the HTML standard.
 *
 * <p>Used by one thread, once.
 */
final class FormReader {
  private static final Pattern SPACE = Pattern.compile("[ \t\r\n\f]+");
  private static final Pattern SIZE_ABOVE_ONE = Pattern.compile("\\s*\\+?0*([2-9]|[1-9]\\d)");
  private static final Set<String> NOT_EDITABLE =
      Set.of("hidden", "submit", "image", "button", "reset");
  private static final Set<String> WITHOUT_DIRECTION =
      Set.of(
          "checkbox",
          "radio",
          "file",
          "image",
          "number",
          "range",
          "color",
          "date",
          "month",
          "week",
          "time",
          "datetime-local",
          "select");

  private final HtmlDocument document;
  private final FormElement form;
  private final Charset charset;
  private final Map<String, Element> checkedRadios = new HashMap<>();

  FormReader(HtmlDocument document, FormElement form) {
    this.document = document;
    this.form = form;
    this.charset =
        Stream.of(form.attr("accept-charset").split("[\\s,]+", -1))
            .flatMap(label -> WebCharsets.of(label).stream())
            .map(WebCharsets::forOutput)
            .findFirst()
            .orElse(document.context().charset());
  }

  HtmlForm read() {
    List<Element> controls = controls();
    controls.stream()
        .filter(each -> type(each).equals("radio") && each.hasAttr("checked"))
        .forEach(each -> checkedRadios.put(each.attr("name"), each));
    Map<String, Integer> places = new LinkedHashMap<>();
    List<Entry> entries = new ArrayList<>();
    List<Entry> checkboxes = new ArrayList<>();
    List<Button> buttons = new ArrayList<>();
    Set<String> editable = editableNames(controls);
    for (int place = 0; place < controls.size(); place++) {
      Element control = controls.get(place);
      String name = control.attr("name");
      if (type(control).equals("submit") || type(control).equals("image")) {
        buttons.add(button(control, place));
      } else if (type(control).equals("hidden") && editable.contains(name)) {
        entries.addAll(isDisabled(control) ? List.of() : entries(control, place, Kind.COMPANION));
      } else if (!name.isEmpty()) {
        places.putIfAbsent(name, place);
        if (type(control).equals("checkbox")) {
          checkboxes.add(new Entry(place, name, value(control, "checkbox"), Kind.FIELD));
        }
        entries.addAll(isDisabled(control) ? List.of() : entries(control, place, Kind.FIELD));
      }
    }
    return new HtmlForm(page(), charset, target(form), places, entries, checkboxes, buttons);
  }

  private static Set<String> editableNames(List<Element> controls) {
    return controls.stream()
        .filter(each -> !NOT_EDITABLE.contains(type(each)) && !isDisabled(each))
        .map(each -> each.attr("name"))
        .filter(name -> !name.isEmpty())
        .collect(Collectors.toSet());
  }

  private PageContext page() {
    PageContext page = document.context();
    return List.of(SPACE.split(lower(form.attr("rel")), -1)).contains("noreferrer")
        ? new PageContext(page.address(), page.base(), page.charset(), ReferrerPolicy.NO_REFERRER)
        : page;
  }

  /** Returns the controls that the form owns, in the order of the page. */
  private List<Element> controls() {
    // The parser also links controls outside of the form, as in <table><form><tr>.
    Set<Element> linked = new HashSet<>(form.elements());
    boolean ownsId = !form.id().isEmpty() && form.equals(document.tree().getElementById(form.id()));
    return document.select("input, button, select, textarea").stream()
        .filter(
            each ->
                each.hasAttr("form")
                    ? ownsId && each.attr("form").equals(form.id())
                    : linked.contains(each))
        .toList();
  }

  private static String type(Element control) {
    String type = lower(control.attr("type"));
    return switch (control.normalName()) {
      case "input" -> type.equals("select") || type.equals("textarea") ? "text" : type;
      case "button" -> type.equals("button") || type.equals("reset") ? type : "submit";
      default -> control.normalName();
    };
  }

  /** A fieldset disables its controls, except those in its first legend. */
  private static boolean isDisabled(Element control) {
    Element child = control;
    for (Element parent : control.parents()) {
      if (parent.nameIs("fieldset")
          && parent.hasAttr("disabled")
          && !child.equals(parent.selectFirst("> legend"))) {
        return true;
      }
      child = parent;
    }
    return control.hasAttr("disabled");
  }

  private Button button(Element button, int place) {
    String name = button.attr("name");
    List<Entry> entries = name.isEmpty() ? List.of() : entries(button, place, Kind.BUTTON);
    if (type(button).equals("image")) {
      String prefix = name.isEmpty() ? "" : name + ".";
      entries =
          List.of(
              new Entry(place, prefix + "x", "0", Kind.BUTTON),
              new Entry(place, prefix + "y", "0", Kind.BUTTON));
    }
    String text = button.nameIs("button") ? button.text() : button.attr("alt");
    List<String> labels = List.of(name, text, button.attr("value"), button.id());
    return new Button(labels, isDisabled(button), target(button), entries);
  }

  private Target target(Element submitter) {
    return new Target(
        setting(submitter, "action"),
        lower(setting(submitter, "method")),
        lower(setting(submitter, "enctype")));
  }

  private String setting(Element submitter, String name) {
    return submitter.hasAttr("form" + name) ? submitter.attr("form" + name) : form.attr(name);
  }

  private List<Entry> entries(Element control, int place, Kind kind) {
    String type = type(control);
    List<Entry> entries = new ArrayList<>();
    for (String value : values(control, type)) {
      entries.add(
          new Entry(place, control.attr("name"), value, type.equals("file") ? Kind.FILE : kind));
      if (!control.attr("dirname").isEmpty()
          && !control.nameIs("button")
          && !WITHOUT_DIRECTION.contains(type)) {
        entries.add(new Entry(place, control.attr("dirname"), direction(control, value), kind));
      }
    }
    return entries;
  }

  private List<String> values(Element control, String type) {
    boolean isSent =
        switch (type) {
          case "button", "reset" -> false;
          case "checkbox" -> control.hasAttr("checked");
          case "radio" -> control.equals(checkedRadios.get(control.attr("name")));
          default -> true;
        };
    if (!isSent) {
      return List.of();
    }
    return type.equals("select") ? selected(control) : List.of(value(control, type));
  }

  private String value(Element control, String type) {
    if (type.equals("hidden") && control.attr("name").equalsIgnoreCase("_charset_")) {
      return WebCharsets.name(charset);
    }
    return switch (type) {
      case "textarea" -> control.wholeText();
      case "file" -> "";
      // Browsers send the label that they show by default.
      case "submit" ->
          control.hasAttr("value") || control.nameIs("button") ? control.attr("value") : "Submit";
      default -> InputValue.of(control, type);
    };
  }

  private static List<String> selected(Element select) {
    List<Element> options = select.select("option");
    List<Element> chosen = options.stream().filter(each -> each.hasAttr("selected")).toList();
    if (!select.hasAttr("multiple")) {
      if (!chosen.isEmpty()) {
        chosen = List.of(chosen.getLast());
      } else if (!SIZE_ABOVE_ONE.matcher(select.attr("size")).lookingAt()) {
        chosen = options.stream().filter(FormReader::isEnabled).limit(1).toList();
      }
    }
    return chosen.stream().filter(FormReader::isEnabled).map(FormReader::optionValue).toList();
  }

  private static boolean isEnabled(Element option) {
    return option.closest("option[disabled], optgroup[disabled]") == null;
  }

  private static String optionValue(Element option) {
    return option.hasAttr("value")
        ? option.attr("value")
        : SPACE.matcher(option.wholeText()).replaceAll(" ").trim();
  }

  private static String direction(Element control, String value) {
    Element from = control.closest("[dir=ltr], [dir=rtl], [dir=auto], input[type=tel]");
    String dir = from == null ? "" : lower(from.attr("dir"));
    if (from != null && dir.equals("auto")) {
      return directionOf(from.equals(control) ? value : from.text());
    }
    return dir.equals("rtl") ? "rtl" : "ltr";
  }

  /** The first letter decides. */
  private static String directionOf(String text) {
    for (int point : text.codePoints().toArray()) {
      byte direction = Character.getDirectionality(point);
      if (direction == Character.DIRECTIONALITY_LEFT_TO_RIGHT) {
        break;
      }
      if (direction == Character.DIRECTIONALITY_RIGHT_TO_LEFT
          || direction == Character.DIRECTIONALITY_RIGHT_TO_LEFT_ARABIC) {
        return "rtl";
      }
    }
    return "ltr";
  }

  private static String lower(String text) {
    return text.toLowerCase(Locale.ROOT);
  }
}
