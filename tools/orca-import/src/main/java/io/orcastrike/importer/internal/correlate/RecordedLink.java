package io.orcastrike.importer.internal.correlate;

import io.orcastrike.importer.internal.correlate.Provenance.Found;
import io.orcastrike.importer.internal.correlate.Provenance.NotFound;
import io.orcastrike.importer.internal.read.Exchange;
import io.orcastrike.importer.internal.read.Field;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A link of an earlier page that leads exactly where a request went.
 *
 * @param page the page's index among the exchanges
 * @param from the page's exchange
 * @param href the link as the page has it
 */
public record RecordedLink(int page, Exchange from, String href, Exchange request) {
  private static final int MAX_LENGTH = 2_000;
  private static final Pattern ORIGIN = Pattern.compile("^(\\w+:)?//[^/?#]*");

  /** A segment of a path, or a parameter. */
  private static final Pattern PIECE =
      Pattern.compile(
          "(?<before>[?&;](?<name>[^=&;]*+)=|[/?&;]|^)" + "(?<value>(?<==)[^&;]*+|[^/?&;]*+)");

  /** Returns the link on the latest page that has one to the request's URL. */
  public static Optional<RecordedLink> find(List<Exchange> before, Exchange request) {
    for (int i = before.size() - 1; i >= 0 && request.method().equals("GET"); i--) {
      Optional<String> href = before.get(i).linkTo(request.uri());
      if (href.isPresent()) {
        return Optional.of(new RecordedLink(i, before.get(i), href.get(), request));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns a selector that finds the link whatever its numbers and tokens are.
   *
   * <p>It is empty if the test had better build the URL itself: if only ids change that the test
   * already has, if a parameter's very name is a token, or if the link is one of a list, from which
   * the user chose.
   */
  public Optional<String> selector(CallValues values) {
    List<Field> fields = fields(request.uri());
    if (href.length() > MAX_LENGTH
        || fields.stream().noneMatch(each -> mayChange(each) && !isFound(each, values))
        || request.query().stream().map(Field::name).anyMatch(Tokens::isGenerated)
        || mayBeInList(values)) {
      return Optional.empty();
    }
    String selector = "a[href~=%s]".formatted(shape());
    List<String> targets =
        from.page().select(selector).stream()
            .map(each -> Exchange.comparable(each.absUrl("href")))
            .distinct()
            .toList();
    return targets.equals(List.of(Exchange.comparable(request.uri().toString())))
        ? Optional.of(selector)
        : Optional.empty();
  }

  /**
   * Tells whether the link leads away from its page to something that the visit may have created.
   * Under load, the links of other visits will stand beside it.
   */
  private boolean mayBeInList(CallValues values) {
    return foreignFields()
        .flatMap(each -> Stream.concat(Stream.of(each), Tokens.of(each).stream().map(Span::field)))
        .anyMatch(each -> mayBeCreated(each, values));
  }

  /**
   * Returns the numeric ids that the selector leaves open, and that are not the page's own. The
   * link may then be the only entry of a list.
   */
  public List<String> guessedIds() {
    return foreignFields()
        .filter(each -> Names.isId(each.name()) && mayChange(each))
        .map(Field::value)
        .filter(value -> value.matches("\\d+"))
        .toList();
  }

  /** Returns the fields of the link whose values are not in the address of its page. */
  private Stream<Field> foreignFields() {
    List<String> ofPage = fields(from.finalUri()).stream().map(Field::value).toList();
    return fields(request.uri()).stream().filter(each -> !ofPage.contains(each.value()));
  }

  private static boolean mayBeCreated(Field field, CallValues values) {
    boolean mayBeId = Names.isId(field.name()) || Tokens.isGenerated(field.value());
    return isFound(field, values) || (mayBeId && values.trace(field) == NotFound.AMBIGUOUS);
  }

  private static boolean isFound(Field field, CallValues values) {
    return values.trace(field) instanceof Found;
  }

  private static List<Field> fields(URI address) {
    return Stream.concat(
            Names.segments(address.getRawPath()).stream(),
            Field.parse(address.getRawQuery()).stream())
        .toList();
  }

  /** Returns a regular expression for the link, in which only what cannot change is spelled out. */
  private String shape() {
    Matcher origin = ORIGIN.matcher(href);
    StringBuilder shape = new StringBuilder(origin.find() ? "//[^/]+" : "^");
    Matcher piece = PIECE.matcher(origin.replaceFirst("").replaceFirst("(?s)#.*", ""));
    while (piece.find()) {
      String name = piece.group("name") == null ? "" : piece.group("name");
      String value = piece.group("value");
      shape.append(literal(piece.group("before")));
      if (!mayChange(new Field(name, Field.decode(value)))) {
        shape.append(literal(value));
      } else if (value.matches("\\d+") && !Secrets.isKeyName(name)) {
        shape.append("\\d+");
      } else {
        shape.append(name.isEmpty() ? "[^/?&;#]+" : "[^&;#]+");
      }
    }
    return shape.append(href.contains("#") ? "(#|$)" : "$").toString();
  }

  /** Any character that has a meaning in a selector or an expression becomes a dot. */
  private static String literal(String text) {
    return text.replaceAll("[^\\p{L}\\w/?&;=:%,~-]", ".").replace("?", "\\?");
  }

  private static boolean mayChange(Field field) {
    String value = field.value();
    return !value.matches("|v\\d")
        && !Names.isChoice(field.name())
        && (Tokens.hasDigit(value)
            || Tokens.isGenerated(value)
            || !Secrets.candidates(field.name() + "=" + value).isEmpty());
  }
}
