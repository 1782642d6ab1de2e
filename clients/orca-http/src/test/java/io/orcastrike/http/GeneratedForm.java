package io.orcastrike.http;

import java.nio.charset.Charset;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A random page with the form {@code #f}, whose actions all stay below {@code /case/SEED/}.
 *
 * <p>If it has {@code #typed}, {@code #chosen} or {@code #pressed}, the user fills in that field,
 * chooses a file or presses that button.
 */
final class GeneratedForm {
  private static final List<String> INPUTS =
      """
      type=number value=1.50|type=number value=1,5|type=number value=' 1'|type=number value=-1e3
      type=number value=+1|type=number value=.5|type=range|type=range min=1 max=4
      type=range value=7 min=0 step=5|type=range value=200|type=range min=10 max=5
      type=range min=0 max=1 step=0.3 value=1|type=range step=any value=2.5|type=range value=2.5
      type=range min=-9 max=0|type=range value=x step=20|type=color|type=color value=#AABB0c
      type=color value=#f0a|type=color value=x|type=date value=2024-02-29|type=date value=2023-02-29
      type=date value=1.2.2024|type=month value=2024-12|type=month value=2024-13
      type=week value=2020-W53|type=week value=2021-W53|type=time value=09:30:00|type=time value=9:30
      type=datetime-local value='2024-01-02 03:04:00'|type=datetime-local value=2024-01-02
      type=datetime-local value=2024-01-02T03:04:10.500|type=datetime-local value=2024-01-02T03:00
      type=email value=' a@b.c '|type=email multiple value='a@b.c , d@e.f'|type=url value=' http://x/ '
      type=file|type=file value=x|type=reset value=r|type=button value=b|type=checkbox checked
      """
          .lines()
          .flatMap(line -> Stream.of(line.split("\\|")))
          .toList();

  private final Random random;
  private final String folder;
  private final String otherOrigin;
  private final boolean isPost;

  /** Chromium mixes up the encodings if a button changes the method of a text/plain form. */
  private final boolean isAlwaysPost;

  final String type;
  final String policy;
  final String html;
  final byte[] bytes;

  GeneratedForm(int seed, String otherOrigin) {
    this.random = new Random(seed * 0x9E3779B97F4A7C15L);
    this.folder = "/case/" + seed + "/";
    this.otherOrigin = otherOrigin;
    this.isPost = random.nextInt(4) > 0;
    this.isAlwaysPost = isPost && seed % 2 == 0;
    String charset =
        any("utf-8", "utf-8", "iso-8859-1", "windows-1251", "shift_jis", "iso-8859-15");
    String meta =
        any(
            "",
            "<meta charset=%s>",
            "<meta http-equiv=Content-Type content='text/html; charset=%s'>");
    boolean isMarked = charset.equals("utf-8") && random.nextInt(5) == 0;
    type =
        "text/html" + (isMarked ? ";charset=koi8-r" : meta.isEmpty() ? "; charset=" + charset : "");
    policy = rarely(policy());
    html =
        (isMarked ? "\uFEFF" : "")
            + "<!doctype html>"
            + meta.replace("%s", charset)
            + rarely("<meta name=referrer content=" + policy() + ">")
            + rarely("<base href=" + any("sub/", folder + "base/x?b=1") + ">")
            + body();
    bytes = html.getBytes(Charset.forName(charset));
  }

  private String policy() {
    return any(
        "no-referrer",
        "same-origin",
        "origin",
        "strict-origin",
        "unsafe-url",
        "unknown",
        "origin-when-cross-origin",
        "no-referrer-when-downgrade");
  }

  private String body() {
    String form =
        "<form id=f"
            + target("")
            + rarely(
                " accept-charset='"
                    + any("utf-8", "latin1", "x euc-kr", "utf-16", "koi8-r,utf-8")
                    + "'")
            + ">";
    String controls =
        controls(4, 2)
            + rarely("<input id=typed name=typed value=old>")
            + rarely("<input id=chosen name=chosen type=file>")
            + rarely(button(" id=pressed"))
            + controls(4, 2);
    return rarely(control(" form=f"))
        + rarely(control(""))
        + (random.nextInt(8) == 0
            ? "<table>" + form + "<tr><td>" + controls + "</td></tr></form></table>"
            : form + controls + "</form>")
        + "<form id=g>"
        + control(any("", " form=f"))
        + "</form>";
  }

  private String target(String prefix) {
    String action =
        any(
            "to",
            "",
            " to?a=1&amp;b=%20#x ",
            "?q=ö&#9731;'",
            "x/../ö y",
            "#top",
            folder + "to;s=1?",
            otherOrigin + folder + "to");
    boolean isForm = prefix.isEmpty();
    String method =
        isAlwaysPost || (isForm && isPost)
            ? any("post", "POST")
            : any("get", "put", isForm ? "" : "post");
    String plain = isAlwaysPost ? "text/plain" : "";
    String encoding =
        any("multipart/form-data", "MULTIPART/form-data", plain, "multipart/mixed", "");
    return Stream.of(
            "action=\"" + action + "\"", "method='" + method + "'", "enctype='" + encoding + "'")
        .filter(
            each ->
                (isForm && isPost && each.startsWith("method"))
                    || (random.nextInt(5) == 0) != isForm)
        .map(each -> " " + prefix + each)
        .collect(Collectors.joining());
  }

  private String controls(int max, int depth) {
    return Stream.generate(
            () ->
                depth > 0 && random.nextInt(5) == 0
                    ? group(depth - 1)
                    : control(
                        rarely(any(" disabled", " readonly", " form=g", " form=f", " form=none"))))
        .limit(1 + random.nextInt(max))
        .collect(Collectors.joining());
  }

  private String group(int depth) {
    String tag =
        any(
            "fieldset disabled",
            "fieldset disabled",
            "fieldset",
            "template",
            "datalist",
            "div dir=rtl",
            "div hidden");
    String legends =
        tag.startsWith("fieldset")
            ? ("<legend>" + controls(1, depth) + "</legend>").repeat(random.nextInt(3))
            : "";
    return "<%s>%s%s</%s>".formatted(tag, legends, controls(3, depth), tag.split(" ", 2)[0]);
  }

  private String control(String more) {
    String common = name() + more;
    String direction =
        rarely(common.contains("_charset_") ? "" : " dirname=d")
            + rarely(" dir=" + any("rtl", "auto", "ltr"));
    return switch (random.nextInt(10)) {
      case 0, 1 -> "<input%s %s>".formatted(common, INPUTS.get(random.nextInt(INPUTS.size())));
      case 2, 3 ->
          "<input type=%s%s%s%s>"
              .formatted(
                  any("text", "HIDDEN", "hidden", "search", "tel", "password", "new"),
                  common,
                  value(),
                  direction);
      case 4 -> "<input type=checkbox%s%s%s>".formatted(common, value(), any("", " checked"));
      case 5 ->
          some(() -> "<input type=radio%s%s%s>".formatted(common, value(), any("", " checked")));
      case 6 ->
          "<textarea%s%s>%s%s</textarea>"
              .formatted(common, direction, any("", "\n", "\r\n", "\n\n"), text());
      case 7 -> button(more);
      default ->
          "<select%s%s>%s</select>"
              .formatted(
                  common, any("", "", "", " multiple", " size=3", " size=1"), some(this::options));
    };
  }

  private String options() {
    String options =
        some(
            () ->
                "<option%s%s%s>%s"
                    .formatted(value(), rarely(" selected"), rarely(" disabled"), text()));
    return random.nextInt(3) == 0
        ? "<optgroup%s>%s</optgroup>".formatted(any("", " disabled"), options)
        : options;
  }

  private String button(String more) {
    String attributes = name() + value() + target("form") + more;
    return more.contains("pressed") || random.nextInt(4) > 0
        ? any(
                "<button%s>go</button>",
                "<button type=x%s>go</button>", "<input type=submit%s>", "<input type=image%s>")
            .replace("%s", attributes)
        : "<button type=%s%s>no</button>".formatted(any("button", "reset"), attributes);
  }

  private String name() {
    return any(
        "",
        " name=''",
        " name=a",
        " name=a",
        " name=b",
        " name=c",
        " name='d[] ö'",
        " name='q\"\n&#9731;'",
        " name=_charset_");
  }

  private String value() {
    return random.nextInt(3) == 0 ? "" : " value='" + text() + "'";
  }

  private String text() {
    return any(
        "",
        "x",
        " two  words ",
        "a\nb\r\nc&#13;d",
        "Köln &euro;",
        "&amp;=+%*~/\"",
        "&#26085;&#26412; &#1103;",
        "&#128512;",
        "1 &#1488;b",
        "a&nbsp;\tb");
  }

  private String some(Supplier<String> part) {
    return Stream.generate(part).limit(1 + random.nextInt(3)).collect(Collectors.joining());
  }

  private String rarely(String text) {
    return random.nextInt(4) == 0 ? text : "";
  }

  private String any(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
