package io.orcastrike.importer.internal.correlate;

import io.orcastrike.api.internal.SecretNames;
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
   * Returns a selector that finds the link whatever its numbers and tokens are, and marks doubtful
   * ids. If a single number tells the link from similar ones, the selector keeps that number.
   *
   * <p>It is empty if the test had better build the URL itself: if only ids change that the test
   * already has, if a parameter's very name is a token, or if no selector finds this link alone.
   */
  public Optional<String> selector(CallValues values) {
    List<Field> changing =
        fields(request.uri()).stream()
            .filter(each -> mayChange(each) && !isFound(each, values))
            .toList();
    if (href.length() > MAX_LENGTH
        || changing.isEmpty()
        || request.query().stream().map(Field::name).anyMatch(Tokens::isGenerated)
        || mayBeInList(values)) {
      return Optional.empty();
    }
    List<Field> kept = findsOnlyThis(List.of()) ? List.of() : distinguishing(changing);
    if (kept.size() > 1 || kept.containsAll(changing) || !findsOnlyThis(kept)) {
      return Optional.empty();
    }
    kept.forEach(values::markRecorded);
    guessedIds(kept).forEach(values::markGuessed);
    return Optional.of(selectorKeeping(kept));
  }

  /** Returns the plain numbers of which each is enough to tell the link from similar ones. */
  private List<Field> distinguishing(List<Field> fields) {
    return fields.stream()
        .filter(each -> isNumber(each) && !Tokens.isGenerated(each.value()))
        .filter(each -> findsOnlyThis(List.of(each)))
        .toList();
  }

  private boolean findsOnlyThis(List<Field> kept) {
    return from.page().select(selectorKeeping(kept)).stream()
        .map(each -> Exchange.comparable(each.absUrl("href")))
        .distinct()
        .toList()
        .equals(List.of(Exchange.comparable(request.uri().toString())));
  }

  private String selectorKeeping(List<Field> kept) {
    return "a[href~=%s]".formatted(shape(kept));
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
  private List<String> guessedIds(List<Field> kept) {
    return foreignFields()
        .filter(each -> Names.isId(each.name()) && mayChange(each) && !kept.contains(each))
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

  /** Returns a regular expression for the link, which spells out what is kept or cannot change. */
  private String shape(List<Field> kept) {
    Matcher origin = ORIGIN.matcher(href);
    StringBuilder shape = new StringBuilder(origin.find() ? "//[^/]+" : "^");
    Matcher piece = PIECE.matcher(origin.replaceFirst("").replaceFirst("(?s)#.*", ""));
    while (piece.find()) {
      String name = piece.group("name") == null ? "" : piece.group("name");
      String value = piece.group("value");
      shape.append(literal(piece.group("before")));
      Field field = new Field(name, Field.decode(value));
      if (!mayChange(field) || kept.stream().anyMatch(each -> isSame(field, each))) {
        shape.append(literal(value));
      } else if (isNumber(field)) {
        shape.append("\\d+");
      } else {
        shape.append(name.isEmpty() ? "[^/?&;#]+" : "[^&;#]+");
      }
    }
    return shape.append(href.contains("#") ? "(#|$)" : "$").toString();
  }

  /** A piece of a link has no name if it is a segment of the path. */
  private static boolean isSame(Field piece, Field field) {
    return piece.name().isEmpty() ? piece.value().equals(field.value()) : piece.equals(field);
  }

  private static boolean isNumber(Field field) {
    return field.value().matches("\\d+") && !SecretNames.isSecret(field.name());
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
