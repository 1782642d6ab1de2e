package io.orcastrike.http.internal.xml;

import io.orcastrike.api.internal.InvalidArgumentException;
import io.orcastrike.http.internal.encoding.HeaderField;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;
import javax.xml.xpath.XPathExpression;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.w3c.dom.Document;
import org.w3c.dom.Node;

/**
 * Evaluates XPath 1.0 without a table of namespaces. To that end it rewrites the names in an
 * expression: {@code Id} matches with any prefix, and {@code s:Body} as the document writes it.
 */
public final class XPathSearch {
  private static final String NAME = "[\\p{L}_][\\p{L}\\p{M}\\p{N}_.·-]*+";

  /** A token (XPath 1.0, section 3.7). The name of a function or an axis has no groups. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "'[^']*'|\"[^\"]*\"|%1$s(?=\\s*(?:\\(|::))|(?:(?<prefix>%1$s|\\*):)?(?<name>%1$s|\\*)|\\S"
              .formatted(NAME));

  /** The tokens after which {@code div} or {@code *} is an operator rather than a name. */
  private static final Pattern END_OF_OPERAND = Pattern.compile("(?s)[\\d.)\\]]|['\"].*");

  private XPathSearch() {}

  /**
   * Returns the text of each node that an expression selects, or else its one value.
   *
   * @throws InvalidArgumentException if the expression is invalid
   * @throws XmlException if the document has a name of the expression only with another prefix
   */
  public static List<String> values(Document document, String expression) {
    try {
      XPathExpression compiled = compile(rewritten(document, expression));
      return compiled.evaluateExpression(document).value() instanceof XPathNodes nodes
          ? StreamSupport.stream(nodes.spliterator(), false).map(XPathSearch::text).toList()
          : List.of(compiled.evaluate(document));
    } catch (XPathExpressionException e) {
      throw new InvalidArgumentException(
          "invalid XPath 1.0 expression %s: %s"
              .formatted(
                  HeaderField.quoted(expression),
                  Objects.requireNonNullElse(e.getCause(), e).getMessage()));
    }
  }

  private static XPathExpression compile(String expression) throws XPathExpressionException {
    XPathFactory factory = XPathFactory.newDefaultInstance();
    factory.setProperty("jdk.xml.xpathExprOpLimit", "0"); // each rewritten name adds operators
    return factory.newXPath().compile(expression);
  }

  private static String text(Node node) {
    Node content = node instanceof Document root ? root.getDocumentElement() : node;
    return content == null ? "" : content.getTextContent();
  }

  private static String rewritten(Document document, String expression)
      throws XPathExpressionException {
    StringBuilder rewritten = new StringBuilder();
    Matcher token = TOKEN.matcher(expression);
    boolean followsOperand = false;
    while (token.find()) {
      String name = token.group("name");
      boolean isNodeTest = name != null && !followsOperand;
      if (isNodeTest) {
        String prefix = Objects.requireNonNullElse(token.group("prefix"), "*");
        String test = prefix.equals("*") ? anyPrefix(name) : withPrefix(document, prefix, name);
        token.appendReplacement(rewritten, test);
      }
      followsOperand = isNodeTest || END_OF_OPERAND.matcher(token.group()).matches();
    }
    return token.appendTail(rewritten).toString();
  }

  private static String anyPrefix(String name) {
    return name.equals("*") ? name : "*[local-name()='%s']".formatted(name);
  }

  /** Refuses a prefix that would be the only reason for finding nothing. */
  private static String withPrefix(Document document, String prefix, String name)
      throws XPathExpressionException {
    String test =
        name.equals("*")
            ? "*[starts-with(name(), '%s:')]".formatted(prefix)
            : "*[name()='%s:%s']".formatted(prefix, name);
    if (firstName(document, test).isEmpty()) {
      String other = firstName(document, anyPrefix(name));
      if (!other.isEmpty()) {
        throw new XmlException(
            "the document has no %s:%s, but it has %s; leave the prefix out of the XPath expression"
                .formatted(prefix, name, other));
      }
    }
    return test;
  }

  /** Returns the name of the first element or attribute that passes a test, or the empty string. */
  private static String firstName(Document document, String test) throws XPathExpressionException {
    return compile("name(//%1$s | //@%1$s)".formatted(test)).evaluate(document);
  }
}
