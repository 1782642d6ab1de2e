package io.orcastrike.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.junit.jupiter.api.Test;

class RepositoryUrlsTest {
  @Test
  void convertsWindowsPath() {
    assertThat(RepositoryUrls.toUri("file://C:\\Users\\Jo Müller\\shop/repository"))
        .isEqualTo("file:///C:/Users/Jo%20Müller/shop/repository");
  }

  @Test
  void escapesWhatAUriCannotHold() {
    String path = "/builds/[main] 100%/#1?/{a|b}/repository";

    assertThat(URI.create(RepositoryUrls.toUri("file://" + path))).hasPath(path);
  }

  @Test
  void keepsValidUrls() {
    assertThat(RepositoryUrls.toUri("file:///a%20b")).isEqualTo("file:///a%20b");
    assertThat(RepositoryUrls.toUri("https://[::1]/maven")).isEqualTo("https://[::1]/maven");
  }
}
