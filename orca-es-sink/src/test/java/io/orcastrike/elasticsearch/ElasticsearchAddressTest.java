package io.orcastrike.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.elasticsearch.internal.plugin.ElasticsearchSinkProvider;
import java.io.IOException;
import java.net.URI;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the parsing of server addresses. */
class ElasticsearchAddressTest {

  @Test
  void parsesClusterNodes() {
    ElasticsearchAddress server = ElasticsearchAddress.at("https://one:9200, https://two/search");
    assertThat(server.nodes())
        .containsExactly(URI.create("https://one:9200"), URI.create("https://two/search"));
    assertThat(server).hasToString("https://one:9200,https://two/search");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "localhost:9200",
        "ftp://host:21",
        "http://",
        "cloud:",
        "http://one,",
        "http://a b",
        "file:///etc/passwd"
      })
  void rejectsInvalidAddress(String wrong) {
    assertThatThrownBy(() -> ElasticsearchAddress.at(wrong))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("http://host:port, https://host:port")
        .hasMessageContaining("cloud:CLOUD_ID");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://orca:hush@host:9200",
        "https://one,https://orca:hush@two",
        "orca:hush@host:9200",
        "https://orca:hush hush@host:9200"
      })
  void rejectsPasswordInAddress(String wrong) {
    assertThatThrownBy(() -> ElasticsearchAddress.at(wrong))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("must not contain credentials")
        .message()
        .doesNotContain("hush");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"elastic:12345", "j.doe:123", "https://one:9200, elastic:12345", "elastic:123#4"})
  void hidesWhatMayBeAPasswordEvenIfItLooksLikeAPort(String wrong) {
    assertThatThrownBy(() -> ElasticsearchAddress.at(wrong)).message().doesNotContain("123");
    assertThatThrownBy(() -> new ElasticsearchSinkProvider().shown("elasticsearch:" + wrong))
        .message()
        .doesNotContain("123");
  }

  @Test
  void leavesThePortOfAUrlWithoutOneToItsScheme() {
    assertThat(ElasticsearchConnection.host(URI.create("https://es.example")).toURI())
        .isEqualTo("https://es.example");
  }

  @Test
  void parsesCloudId() throws IOException {
    String id = Base64.getEncoder().encodeToString("cloud.example:443$abc$def".getBytes());
    ElasticsearchAddress server = ElasticsearchAddress.at("cloud:staging:" + id);
    assertThat(server).hasToString("cloud:staging:…");
    assertThat(new ElasticsearchSinkProvider().shown("elasticsearch:cloud:staging:" + id))
        .as("the address in the command that repeats a run")
        .isEqualTo("elasticsearch:cloud:staging:" + id);
    ElasticsearchConnection.to(server).close();
  }

  @Test
  void rejectsInvalidCloudId() {
    assertThatThrownBy(
            () -> ElasticsearchSink.to(ElasticsearchAddress.at("cloud:staging:x")).build().check())
        .isInstanceOf(IOException.class)
        .hasMessageContaining("invalid Elastic Cloud ID: \"cloud:staging:…\"");
  }

  @Test
  void rejectsInvalidNamespace() {
    for (String wrong : new String[] {"", "a-b", "A", "a b", "ä", "x".repeat(101)}) {
      assertThatThrownBy(
              () -> ElasticsearchSink.to(ElasticsearchAddress.at("http://x")).namespace(wrong))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("namespace must be 1 to 100 lowercase letters");
    }
  }
}
