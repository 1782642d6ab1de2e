package io.orcastrike.cli.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.loader.InlineBundle;
import io.orcastrike.core.loader.InlineBundleLoader;
import io.orcastrike.core.loader.LibraryResolver;
import io.orcastrike.maven.MavenLoader;
import io.orcastrike.spi.LoadedBundle;
import io.orcastrike.spi.TestBundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class GrpcInSingleFileTest {
  private static final String SOURCE =
      """
      import io.orcastrike.api.*;

      public class Calls implements LoadTest {
        io.orcastrike.grpc.GrpcClient client;

        Object stub() throws Exception {
          return io.orcastrike.grpc.json.JsonStub.fromDescriptorSet("shop.pb");
        }

        public Plan plan(Parameters parameters) { return null; }
      }
      """;

  @Test
  void findsDescriptorSetNextToSource(@TempDir Path folder) throws Exception {
    Path source = Files.writeString(folder.resolve("Calls.java"), SOURCE);
    Files.writeString(folder.resolve("shop.pb"), "");

    try (TestBundle found =
            new JavaSource(source, MavenLoader.builder().build())
                .compile()
                .loader(Optional.empty())
                .find("Calls");
        LoadedBundle loaded = found.open()) {
      assertThat(loaded.classLoader().getResource("shop.pb")).isNotNull();
    }
  }

  @Test
  void definesTheModuleInTheTestsClassLoader(@TempDir Path folder) throws Exception {
    Path source = Files.writeString(folder.resolve("Calls.java"), SOURCE);
    InlineBundle packed =
        new JavaSource(source, MavenLoader.builder().build()).compile().pack(Optional.empty());

    try (TestBundle found =
            InlineBundleLoader.of(packed, LibraryResolver.NONE).find(packed.address().toString());
        LoadedBundle loaded = found.open()) {
      Class<?> client = loaded.test().getClass().getDeclaredField("client").getType();
      assertThat(client.getClassLoader()).isSameAs(loaded.classLoader());
    }
  }
}
