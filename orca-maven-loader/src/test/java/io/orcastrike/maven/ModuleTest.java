package io.orcastrike.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.net.URL;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The relocated jar works on the module path, and offers nothing to a host's own Maven. */
class ModuleTest {
  @Test
  void isAutomaticModuleWithoutServices() throws Exception {
    URL jar = MavenLoader.class.getProtectionDomain().getCodeSource().getLocation();

    ModuleDescriptor module =
        ModuleFinder.of(Path.of(jar.toURI()))
            .find("io.orcastrike.maven")
            .orElseThrow()
            .descriptor();

    assertThat(module.provides()).isEmpty();
    assertThat(module.packages()).allMatch(name -> name.startsWith("io.orcastrike."));
  }
}
