package io.orcastrike.plugin;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * The {@code junit.xml} that a run is about to write. An exit code alone proves nothing: a test can
 * halt its JVM with 0.
 */
final class ResultFile {
  private static final int USAGE = 2;
  private static final String USAGE_HINT =
      " In Maven, choose a test with -Dorca.test=com.acme.ShopTest, set a parameter with"
          + " -Dorca.param.NAME=VALUE, pass other options with -Dorca.NAME, and run mvn deploy"
          + " before orca:lead.";

  private static final String RUN = "/testsuite/properties/property[@name='run']/@value";

  /** The message of the last of these test cases that failed: the baseline's, or the verdict's. */
  private static final String ANSWER =
      "(/testsuite/testcase[@name='verdict' or @name='baseline']/*/@message)[last()]";

  private final Path file;
  private final String earlierRun;

  /** Call before the run, so that an earlier run's file is not taken for the new one. */
  ResultFile(Path folder) {
    file = folder.resolve("junit.xml");
    earlierRun = read(RUN);
  }

  /** Returns why the build must fail, or empty if the run passed. */
  Optional<String> failure(int exitCode) {
    String run = read(RUN);
    if (run.isEmpty() || run.equals(earlierRun)) {
      return Optional.of(
          "Orca exited with code %s and wrote no result. See its output above.%s"
              .formatted(exitCode, exitCode == USAGE ? USAGE_HINT : ""));
    }
    Optional<String> headline = read(ANSWER).lines().findFirst(); // Orca has printed the rest
    if (headline.isPresent()) {
      return Optional.of(headline.get() + "\n  Report   " + file.resolveSibling("report.html"));
    }
    return exitCode == 0
        ? Optional.empty()
        : Optional.of("Orca exited with code %s. See its output above.".formatted(exitCode));
  }

  /** Returns the text at an XPath; empty if the file is absent or truncated. */
  private String read(String path) {
    try {
      DocumentBuilderFactory parsers = DocumentBuilderFactory.newDefaultInstance();
      parsers.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
      DocumentBuilder parser = parsers.newDocumentBuilder();
      parser.setErrorHandler(new DefaultHandler()); // which prints nothing
      return XPathFactory.newDefaultInstance()
          .newXPath()
          .evaluate(path, parser.parse(file.toFile()));
    } catch (IOException | SAXException _) {
      return "";
    } catch (ParserConfigurationException | XPathExpressionException e) {
      throw new IllegalStateException("cannot read " + file, e);
    }
  }
}
