package io.orcastrike.importer.internal.correlate;

import static io.orcastrike.importer.internal.code.Expression.text;

import io.orcastrike.importer.internal.code.Expression;
import io.orcastrike.importer.internal.code.TextBuilder;
import io.orcastrike.importer.internal.read.Field;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.FormElement;

/** Derives the CSS selector by which a test finds a recorded form again. */
final class FormSelector {
  private static final Pattern IN_ACTION = Pattern.compile("(?:(\\w+)=)?([\\w~-]+)");
  private static final String PLAIN_ACTION = "[A-Za-z_./-]+";

  private FormSelector() {}

  /**
   * Returns the selector. A form about something that the visit created is found by that id, since
   * its place on the page depends on what other visits have created.
   */
  static Expression of(FormElement form, CallValues values) {
    return byAction(form, values)
        .or(() -> byHiddenId(form, values))
        .orElseGet(() -> text(byPlace(form)));
  }

  private static Optional<Expression> byAction(FormElement form, CallValues values) {
    String action = form.attr("action").replaceFirst("^\\w+://[^/]*", "");
    if (!action.matches("[\\w./~?&=-]+")
        || !isFirst(form, "form[action$='%s']".formatted(action))) {
      return Optional.empty();
    }
    TextBuilder selector = new TextBuilder().append("form[action$='");
    int from = 0;
    for (Matcher part = IN_ACTION.matcher(action); part.find(); ) {
      Optional<Expression> id =
          values.id(
              part.group(1) == null
                  ? Names.segment(action.substring(0, part.start()), part.group(2))
                  : new Field(part.group(1), part.group(2)));
      if (id.isPresent()) {
        selector.append(action.substring(from, part.start(2))).append(id.get());
        from = part.end();
      }
    }
    return from == 0
        ? Optional.empty()
        : Optional.of(selector.append(action.substring(from) + "']").build());
  }

  private static Optional<Expression> byHiddenId(FormElement form, CallValues values) {
    String action = form.attr("action");
    String tag = action.matches(PLAIN_ACTION) ? "form[action='%s']".formatted(action) : "form";
    for (Element input : form.select("input[type=hidden][name~=^[\\w.-]+$][value~=^[\\w-]+$]")) {
      String start = "%s:has([name='%s'][value='".formatted(tag, input.attr("name"));
      String end = "'])";
      Optional<Expression> id =
          isFirst(form, start + input.val() + end)
              ? values.id(new Field(input.attr("name"), input.val()))
              : Optional.empty();
      if (id.isPresent()) {
        return Optional.of(new TextBuilder().append(start).append(id.get()).append(end).build());
      }
    }
    return Optional.empty();
  }

  /** Returns the form's id or action if that tells it apart, else a suffix of its CSS path. */
  private static String byPlace(FormElement form) {
    if (form.id().isEmpty() && isUnique(form, "form")) {
      return "form";
    }
    String action = form.attr("action");
    String byAction = "form[action^='%s']".formatted(action);
    if (form.id().isEmpty() && action.matches(PLAIN_ACTION) && isUnique(form, byAction)) {
      return byAction;
    }
    // jsoup writes child indexes in the locale's digits, but cannot parse them.
    String path =
        Pattern.compile("\\p{Nd}")
            .matcher(form.cssSelector())
            .replaceAll(digit -> String.valueOf(Integer.parseInt(digit.group())));
    for (int at = path.lastIndexOf(" > "); at > 0; at = path.lastIndexOf(" > ", at - 1)) {
      String end = path.substring(at + " > ".length());
      if (isUnique(form, end)) {
        return end;
      }
    }
    return path;
  }

  private static boolean isFirst(FormElement form, String selector) {
    return form.equals(form.root().selectFirst(selector));
  }

  private static boolean isUnique(FormElement form, String selector) {
    return form.root().select(selector).size() == 1;
  }
}
