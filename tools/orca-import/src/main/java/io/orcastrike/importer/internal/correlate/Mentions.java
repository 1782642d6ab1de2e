package io.orcastrike.importer.internal.correlate;

import static io.orcastrike.importer.internal.code.Expression.text;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import io.orcastrike.importer.internal.code.Expression;
import io.orcastrike.importer.internal.code.Symbol;
import io.orcastrike.importer.internal.read.Exchange;
import io.orcastrike.importer.internal.read.Field;
import io.orcastrike.importer.internal.read.JsonScalars;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.nodes.Attribute;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.select.Elements;

/** The places in one recorded response that hold something like an id. */
final class Mentions {
  /** Up to 18 digits fit into a {@code long}. */
  static final String NUMBER = "\\d{1,18}";

  /** Each part of an address is examined with all that precedes it. */
  private static final int MAX_ADDRESS_LENGTH = 2_000;

  private static final Pattern IN_ADDRESS = Pattern.compile("(?<=[/=])[\\w~-]+(?=$|[/;?#&.'\"])");
  private static final Pattern FRAGMENT_NUMBER = Pattern.compile("#[A-Za-z_-]+(\\d+)$");
  private static final Pattern IN_TEXT =
      Pattern.compile("\\b(\\w{1,40})([\"']? ?[:=>] ?[\"']?)(" + NUMBER + ")\\b");
  private static final Pattern NUMBERED = Pattern.compile("(\\D+[\\[_-])(" + NUMBER + ")\\D*");
  private static final String ID_KEYS = "iid|number|key|slug";
  private static final String WRAPPERS = "|data|d|results?|items?|content|records?|rows?|value";
  private static final String NOTICES = "(?i)[a-z_-]*(success|flash|notice|toast)[a-z_-]*";

  /**
   * A text within a response.
   *
   * @param text is computed only for an id that is sent again
   * @param isList whether it may also hold the ids of other visits
   */
  record Source(Supplier<String> text, UnaryOperator<Expression> fromResponse, boolean isList) {}

  /**
   * An id in a response.
   *
   * @param kind what it identifies, such as "order"; empty: whatever the call is about
   * @param regex finds it in the source; empty: the source is the id
   */
  record Mention(String value, String kind, Source source, String regex) {}

  private final Exchange exchange;
  private final List<Mention> all = new ArrayList<>();
  private final Source body;
  private final Set<String> sent;

  private Mentions(Exchange exchange) {
    this.exchange = exchange;
    this.sent = Tokens.sent(exchange);
    this.body = new Source(exchange::responseBody, response -> response.invoke("text"), true);
  }

  /** Returns the mentions by their values, those that are easiest to find again first. */
  static Map<String, List<Mention>> of(Exchange exchange) {
    Mentions mentions = new Mentions(exchange);
    mentions.addHeaders();
    if (isWordWithDigit(exchange.responseBody().strip())) {
      mentions.addValue("id", single(exchange.responseBody().strip(), ValueFinder::strippedBody));
    } else if (exchange.isJson()) {
      mentions.addJson();
    } else {
      if (exchange.isPage()) {
        mentions.addAttributes(exchange.page());
      }
      mentions.addText();
    }
    return mentions.all.stream().distinct().collect(groupingBy(Mention::value));
  }

  private static boolean isWordWithDigit(String text) {
    return text.matches("[\\w-]+") && Tokens.hasDigit(text);
  }

  private static Source single(String text, UnaryOperator<Expression> fromResponse) {
    return new Source(() -> text, fromResponse, false);
  }

  private void addHeaders() {
    if (!exchange.finalUri().equals(exchange.uri())) {
      String address = exchange.finalUri().toString().replaceFirst("#.*", "");
      addAddress(address, single(address, response -> response.invoke("uri").invoke("toString")));
    }
    exchange
        .responseHeaders()
        .forEach(
            (name, value) -> {
              Source source = single(value, ValueFinder.header(name));
              if (name.matches("(?i).*(location|redirect|-url)")) {
                addAddress(value, source);
              } else if (Names.isId(name)) {
                addValue(name, source);
              }
            });
  }

  private void addValue(String name, Source source) {
    all.add(new Mention(source.text().get(), Names.kind(name), source, ""));
  }

  private void addJson() {
    Map<String, String> values = JsonScalars.values(exchange.responseBody());
    if (values.isEmpty()) {
      addText(); // not JSON after all
    }
    boolean isOneThing = false;
    for (Map.Entry<String, String> each : values.entrySet()) {
      String pointer = each.getKey();
      isOneThing |= pointer.matches("(/data)?/id") && exchange.isWrite();
      addScalar(pointer, each.getValue(), !isOneThing && pointer.matches(".*/\\d+(/.*)?"));
    }
  }

  private void addScalar(String pointer, String value, boolean isInList) {
    String[] keys = ("/" + pointer.replaceAll("/\\d+(?=/|$)", "")).split("/", -1);
    String key = keys[keys.length - 1];
    String parent = keys[keys.length - 2];
    Source source = isInList ? body : single(value, ValueFinder.json(pointer));
    if (value.matches("(https?:/)?/\\S*")) {
      addAddress(value, source);
    } else if (Names.isId(key) || key.matches(ID_KEYS)) {
      String kind = key.matches(ID_KEYS) ? "" : Names.kind(key);
      String regex = "\"%s\":\\s*\"?%s".formatted(ValueFinder.escapeRegex(key), group(value));
      all.add(
          new Mention(
              value,
              kind.isEmpty() && !parent.matches(WRAPPERS) ? Names.kind(parent) : kind,
              source,
              isInList ? regex : ""));
    } else if (exchange.isWrite() && !isInList && isMadeByServer(value)) {
      all.add(new Mention(value, key.matches(WRAPPERS) ? "" : Names.kind(key), source, ""));
    }
  }

  /** Tells whether a value may be an id under any name. Long tokens are found by value alone. */
  private boolean isMadeByServer(String value) {
    return (value.matches(NUMBER) || (isWordWithDigit(value) && !Tokens.isGenerated(value)))
        && !sent.contains(value);
  }

  private void addAttributes(Document page) {
    Map<String, Source> sources = new HashMap<>();
    List<Mention> lastResort = new ArrayList<>();
    for (Element element : page.getAllElements()) {
      for (Attribute attribute : element.attributes()) {
        String key = attribute.getKey();
        String name =
            (element.nameIs("option") ? element.parents() : new Elements(element)).attr("name");
        boolean isAddress =
            key.matches("href|(form)?action|hx-[a-z]+|onclick")
                || (key.startsWith("data-") && attribute.getValue().contains("/"));
        boolean isField = key.equals("value") && name.matches("[\\w.:$\\[\\]-]+");
        Matcher numbered = NUMBERED.matcher(key.matches("name|id") ? attribute.getValue() : "");
        boolean isNumbered = numbered.matches();
        if (!isAddress && !isField && !isNumbered && !key.matches("data-([\\w-]+-)?id")) {
          continue;
        }
        String notice = notice(element);
        String selector = notice + (isField ? field(element, name) : tag(element));
        Source source =
            sources.computeIfAbsent(
                selector + key, _ -> attributes(page, selector, key, notice.isEmpty()));
        String value = value(element, key);
        if (isAddress) {
          addAddress(value, source);
        } else if (isNumbered) {
          String regex = "(?<!\\S)" + ValueFinder.escapeRegex(numbered.group(1)) + "(\\d+)";
          lastResort.add(
              new Mention(numbered.group(2), Names.kind(numbered.group(1)), source, regex));
        } else if (value.matches(NUMBER)
            || (Names.isId(isField ? name : key) && !value.isEmpty())) {
          String kind = Names.kind(isField ? name : key.substring("data-".length()));
          all.add(new Mention(value, kind, source, group(value)));
        }
      }
    }
    all.addAll(lastResort);
  }

  /** Returns a selector for an element's tag; one like {@code fb:like} would not be valid. */
  private static String tag(Element element) {
    return element.normalName().matches("[\\w-]+") ? element.normalName() : "*";
  }

  private static String field(Element element, String name) {
    return "[name='%s']%s".formatted(name, element.nameIs("option") ? " option" : "");
  }

  /** Returns a selector for the confirmation around an element, which only this user sees. */
  private static String notice(Element element) {
    return element.parents().stream()
        .limit(3)
        .flatMap(parent -> parent.classNames().stream())
        .filter(name -> name.matches(NOTICES))
        .findFirst()
        .map(name -> "." + name + " ")
        .orElse("");
  }

  private static Source attributes(Document page, String selector, String key, boolean isList) {
    return new Source(
        () -> page.select(selector).stream().map(each -> value(each, key)).collect(joining(" ")),
        response ->
            Symbol.STRING.invoke(
                "join",
                text(" "),
                response.invoke("page").invoke("attributes", text(selector), text(key))),
        isList);
  }

  /** Resolves relative links, as {@code Page} does. */
  private static String value(Element element, String key) {
    return key.matches("href|action") ? element.absUrl(key) : element.attr(key);
  }

  /** Finds ids in scripts and XML. */
  private void addText() {
    for (Matcher found = IN_TEXT.matcher(exchange.responseBody()); found.find(); ) {
      if (Names.isId(found.group(1))) {
        String regex = "\\b" + found.group(1) + found.group(2) + group(found.group(3));
        all.add(new Mention(found.group(3), Names.kind(found.group(1)), body, regex));
      }
    }
  }

  private void addAddress(String address, Source source) {
    if (address.length() > MAX_ADDRESS_LENGTH) {
      return;
    }
    String local = address.replaceFirst("^\\w+://[^/]*", "").replaceAll(";[^/?#]*", "");
    for (Matcher found = IN_ADDRESS.matcher(local); found.find(); ) {
      addPart(local.substring(0, found.start()), found.group(), source);
    }
    Matcher fragment = FRAGMENT_NUMBER.matcher(local);
    if (fragment.find()) {
      addPart(local.substring(0, fragment.start(1)), fragment.group(1), source);
    }
  }

  private void addPart(String before, String value, Source source) {
    if (value.matches("v\\d+") || !(Tokens.hasDigit(value) || isSlug(value, source))) {
      return;
    }
    String context = before.replaceFirst("^.*(?=[/?&#][A-Za-z_][A-Za-z_.-]*([/=]|$))", "");
    String named = before.endsWith("/") ? "" : Names.kind(context.replaceFirst("[=_-]$", ""));
    String kind =
        named.isEmpty() ? Names.kind(Names.noun(before.replaceFirst("\\?.*", ""))) : named;
    String regex =
        ValueFinder.escapeRegex(context)
            .replaceFirst("^(\\\\\\?|&)", "[?&;]")
            .replaceAll("(?<=/)[^/]*\\d[^/]*(?=/)", "[^/]+")
            .replaceFirst("^/$", "(?<![:/])/(?!/)");
    all.add(new Mention(value, kind, source, regex + group(value)));
  }

  /** Tells whether the server has named something new, perhaps after a text that it was sent. */
  private boolean isSlug(String value, Source source) {
    if (source.isList()
        || !exchange.isWrite()
        || !source.text().get().matches(".*/" + value + "/?")) {
      return false;
    }
    String words = String.join("\\W+", value.split("[_~-]", -1));
    Pattern typed = Pattern.compile("(?i)[=\"]%s(&|\"|$)".formatted(words));
    return exchange.status() == 201
        || Tokens.isGenerated(value)
        || typed.matcher(Field.decode(exchange.body())).find();
  }

  /**
   * Returns a capturing group for values of this shape, which links like /notes/new do not have.
   */
  private static String group(String value) {
    if (value.matches(NUMBER)) {
      return "(\\d+)";
    }
    return Tokens.isGenerated(value) && value.length() >= 16 ? "([\\w~-]{16,})" : "([\\w~-]+)";
  }
}
