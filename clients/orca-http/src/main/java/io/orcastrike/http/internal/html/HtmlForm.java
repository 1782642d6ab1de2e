package io.orcastrike.http.internal.html;

import io.orcastrike.http.internal.encoding.RequestAddress;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import org.jsoup.nodes.FormElement;

/**
 * A form as its page defines it.
 *
 * <p>Immutable.
 *
 * @param target where it goes if it has no button
 * @param places the place of the first control of each name, apart from submit buttons and
 *     companions
 * @param entries what it sends, apart from the pressed button
 * @param checkboxes what each checkbox sends if it is ticked
 * @param buttons its submit buttons; the first is the default button
 */
public record HtmlForm(
    PageContext page,
    Charset charset,
    Target target,
    Map<String, Integer> places,
    List<Entry> entries,
    List<Entry> checkboxes,
    List<Button> buttons) {

  /** Reads a form of a page. */
  public static HtmlForm of(HtmlDocument document, FormElement form) {
    return new FormReader(document, form).read();
  }

  /**
   * A name and a value to send.
   *
   * @param place the index of its control within the form
   */
  public record Entry(int place, String name, String value, Kind kind) {}

  /** What an entry comes from. */
  public enum Kind {
    FIELD,
    /** A hidden field with the name of a control that the user can change. */
    COMPANION,
    FILE,
    BUTTON
  }

  /**
   * A submit button.
   *
   * @param labels its name, text, value and id, each empty if it has none
   * @param entries what it adds when it is pressed
   */
  public record Button(
      List<String> labels, boolean isDisabled, Target target, List<Entry> entries) {}

  /** Where and how a form is sent: the attributes as written, the last two in lower case. */
  public record Target(String action, String method, String encoding) {
    /**
     * Returns the action's URL.
     *
     * @throws IllegalArgumentException if a browser would send no HTTP request
     */
    public RequestAddress address(PageContext page) {
      if (method.equals("dialog")) {
        throw new IllegalArgumentException(
            "cannot submit form: method=\"dialog\" closes a dialog and sends no request");
      }
      try {
        return action.isBlank() ? page.address() : page.resolve(action);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(
            "cannot submit form to %s: %s".formatted(RequestAddress.shown(action), e.getMessage()),
            e);
      }
    }
  }
}
