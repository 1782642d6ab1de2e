package io.orcastrike.report.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.report.ResultFiles;
import io.orcastrike.result.Deliveries;
import io.orcastrike.testkit.SampleReports;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.transform.stream.StreamSource;
import javax.xml.validation.SchemaFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

class JUnitXmlTest {
  @TempDir Path folder;

  @Test
  void hasACaseForEachThresholdAndOneForTheVerdict() throws Exception {
    Document document = document();
    var cases = document.getElementsByTagName("testcase");
    assertThat(cases.getLength()).isEqualTo(5);
    assertThat(((Element) cases.item(4)).getAttribute("name")).isEqualTo("verdict");
    Element suite = document.getDocumentElement();
    assertThat(suite.getAttribute("tests")).isEqualTo("5");
    assertThat(suite.getAttribute("failures")).isEqualTo("3");
    assertThat(document.getElementsByTagName("failure").getLength()).isEqualTo(3);
    assertThat(suite.getAttribute("errors")).isEqualTo("1");
    assertThat(document.getElementsByTagName("error").getLength()).isEqualTo(1);
  }

  @Test
  void reportsObservedValueAndPeriod() throws Exception {
    Element failure = (Element) document().getElementsByTagName("failure").item(0);
    assertThat(failure.getAttribute("message"))
        .isEqualTo(
            "p95 of scenario \"pay\" was 9 ms, limit 5 ms; it failed from 00:03 (120"
                + " arrivals a second) to 00:05, and then recovered");
  }

  @Test
  void escapesInvalidXmlCharacters() throws Exception {
    Element hostile = (Element) document().getElementsByTagName("testcase").item(2);
    assertThat(hostile.getAttribute("name"))
        .isEqualTo("counter(<script>&\"|`\\u001b[31m\\u0000\\ud800 \u20ac) < 5");
  }

  @Test
  void escapesControlCharactersThatXmlAllows() throws Exception {
    ResultFiles.in(folder).conclude(SampleReports.named("a\u009b\u007fb"), Deliveries.NONE);

    assertThat(folder.resolve("junit.xml"))
        .content(StandardCharsets.UTF_8)
        .contains("a\\u009b\\u007fb")
        .doesNotContain("\u009b");
  }

  /** What those of Surefire and of Jenkins have in common. */
  @Test
  void conformsToJUnitSchema() throws Exception {
    ResultFiles.in(folder).conclude(Reports.full(), Deliveries.NONE);
    SchemaFactory.newInstance(XMLConstants.W3C_XML_SCHEMA_NS_URI)
        .newSchema(JUnitXmlTest.class.getResource("junit.xsd"))
        .newValidator()
        .validate(new StreamSource(folder.resolve("junit.xml").toFile()));
  }

  @Test
  void sumsCaseTimesToRunDuration() throws Exception {
    Document document = document();
    var cases = document.getElementsByTagName("testcase");
    double sum = 0;
    for (int i = 0; i < cases.getLength(); i++) {
      sum += Double.parseDouble(((Element) cases.item(i)).getAttribute("time"));
    }
    assertThat(sum).isEqualTo(20.007);
    assertThat(document.getDocumentElement().getAttribute("time")).isEqualTo("20.007");
  }

  private Document document() throws Exception {
    ResultFiles.in(folder).conclude(Reports.full(), Deliveries.NONE);
    var factory = DocumentBuilderFactory.newInstance();
    try (var in = Files.newInputStream(folder.resolve("junit.xml"))) {
      return factory.newDocumentBuilder().parse(in);
    }
  }
}
