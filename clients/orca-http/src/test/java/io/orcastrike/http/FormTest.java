package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.html.HtmlDocument;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the API for forms. {@link ChromiumFormsTest} covers what pages can do. */
class FormTest {
  private static final String BUTTONS =
      """
      <form action=/save><button name=do value=save>Save</button><input name=a value=1>
      <button name=do value=delete formaction=/delete formmethod=post>Delete it</button>
      <input type=image name=map alt=Map><button id=next formaction=/next></button></form>
      """;

  static Page page(byte[] html, String url) {
    return new Page(HtmlDocument.parse(html, "text/html", List.of(), RequestAddress.of(url)));
  }

  private static Form form(String html) {
    return page(html.getBytes(UTF_8), "https://shop.example/cart").form("form");
  }

  @Test
  void pressesButtonByNameTextValueOrId() {
    Form form = form(BUTTONS);

    assertThat(form.urlEncoded()).isEqualTo("do=save&a=1");
    assertThat(form.press("map").urlEncoded()).isEqualTo("a=1&map.x=0&map.y=0");
    assertThat(form.press("next").action().target()).isEqualTo("/next");
    assertThat(List.of(form.press("Delete it"), form.press("delete"), form.with("do", "delete")))
        .allSatisfy(
            each -> {
              assertThat(each.urlEncoded()).isEqualTo("a=1&do=delete");
              assertThat(each.action().target()).isEqualTo("/delete");
              assertThat(each.isGet()).isFalse();
            });
    assertThatThrownBy(() -> form.press("Buy"))
        .hasMessage(
            "form has no button \"Buy\" (buttons: do, Save, save, Delete it, delete, map, Map,"
                + " next)");
  }

  @Test
  void setsCoordinatesOfImageButton() {
    Form form = form(BUTTONS).with("map.y", 4).with("map.x", 3);

    assertThat(form.urlEncoded()).isEqualTo("a=1&map.x=3&map.y=4");
    assertThat(form.press("Save").urlEncoded()).isEqualTo("do=save&a=1");
  }

  @Test
  void sendsDisabledControlsOnlyWhenChosen() {
    Form form = form("<form><input name=a disabled><input name=b><button name=go disabled>");

    assertThat(form.urlEncoded()).isEqualTo("b=");
    assertThat(form.press("go").with("a", "x\ny").urlEncoded()).isEqualTo("a=x%0D%0Ay&b=&go=");
  }

  @Test
  void ticksCheckboxWithoutChangingOtherFieldsOfItsName() {
    Form form =
        form(
            """
            <form><input type=hidden name=ok value=0><input type=checkbox name=ok value=1>
            <input type=checkbox name=t value=w><input type=checkbox name=t value=x checked>
            <input type=checkbox name=t value=y>
            """);
    Form ticked = form.with("ok", 1).with("t", "y").with("t", "x");

    assertThat(ticked.urlEncoded()).isEqualTo("ok=0&ok=1&t=x&t=y");
    assertThat(ticked.with("t", "w").without("ok").urlEncoded()).isEqualTo("ok=0&t=w&t=x&t=y");
    assertThat(form.without("ok").without("t").urlEncoded()).isEqualTo("ok=0");
    assertThatThrownBy(() -> form.without("nope"))
        .hasMessage("form has no field \"nope\" (fields: ok, t)");
  }

  @Test
  void givesAFieldExactlyTheValuesOfACollection() {
    Form form =
        form(
            """
            <form><input type=hidden name=t><input type=checkbox name=t value=w>
            <input type=checkbox name=t value=x checked><input type=checkbox name=t value=y>
            <select name=s multiple><option selected>a<option>b<option>c</select><input name=z>
            """);

    assertThat(form.with("t", List.of("y", "w")).urlEncoded()).isEqualTo("t=&t=w&t=y&s=a&z=");
    assertThat(form.with("s", List.of("b", "c")).urlEncoded()).isEqualTo("t=&t=x&s=b&s=c&z=");
    assertThat(form.add("s", List.of("b", "c")).urlEncoded()).isEqualTo("t=&t=x&s=a&s=b&s=c&z=");
    assertThat(form.with("t", List.of()).with("z", Optional.of(7)).urlEncoded())
        .isEqualTo("t=&s=a&z=7");
  }

  @Test
  void keepsHiddenFieldOnlyIfEnabledControlSharesItsName() {
    Form form =
        form(
            """
            <form><input type=hidden name=r><input type=radio name=r value=1 checked>
            <input type=radio name=r value=2><input name=d disabled><input type=hidden name=d>
            """);

    assertThat(form.with("r", 2).with("d", 3).urlEncoded()).isEqualTo("r=&r=2&d=3");
  }

  @Test
  void attachesSeveralFiles() {
    Form form = form("<form><input type=file name=f multiple><input name=b>");
    Part one = Part.file("f", "1.txt", new byte[0], "text/plain");
    Part two = Part.file("f", "2.txt", new byte[0], "text/plain");

    assertThat(form.attach(one, two).urlEncoded()).isEqualTo("f=1.txt&f=2.txt&b=");
    assertThatThrownBy(() -> form.attach(Part.field("g", "")))
        .hasMessageContaining("no field \"g\"");
  }

  @Test
  void guessesUndeclaredCharset() {
    String html = "<form><input name=a value=ö>";

    assertThat(form(html).urlEncoded()).isEqualTo("a=%C3%B6");
    assertThat(page(html.getBytes(ISO_8859_1), "http://a/").form("form").urlEncoded())
        .isEqualTo("a=%F6");
    assertThat(form("<form>").add("a", "ö").urlEncoded()).isEqualTo("a=%F6");
  }

  @Test
  void rejectsFormThatSendsNoRequest() {
    assertThatThrownBy(() -> form("<form method=dialog>").action())
        .hasMessageContaining("sends no request");
    assertThatThrownBy(() -> form("<form action=javascript:go()>").action())
        .hasMessageStartingWith("cannot submit form to \"javascript:go()\"");
  }
}
