package io.orcastrike.testkit.loader;

import io.orcastrike.core.internal.loader.TestAddress;
import io.orcastrike.core.internal.loader.TestFiles;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.testkit.SampleTestFiles;
import io.orcastrike.testkit.TestLoaderContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** Classes in memory, with the libraries and the data of their source. */
@Tag("slow")
class CompiledSourceContractTest extends TestLoaderContract {
  private final Map<String, SampleTestFiles> offers = new HashMap<>();

  @Override
  protected TestLoader loader() {
    return test -> files(TestAddress.parse(test)).find(test);
  }

  private TestFiles files(TestAddress address) {
    try {
      Path source = address.file();
      SampleTestFiles offered = offers.get(source.toString());
      Map<String, byte[]> classes = new HashMap<>();
      classes.put(
          SampleTestFiles.CLASS,
          Files.readAllBytes(offered.classes().resolve(SampleTestFiles.CLASS + ".class")));
      Map<String, Path> data =
          Map.of(SampleTestFiles.RESOURCE, source.resolveSibling(SampleTestFiles.RESOURCE));
      return TestFiles.compiled(
          source, Map.of(), classes, data, List.of(offered.library()), address.className());
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  @Override
  protected String offer(SampleTestFiles test) {
    offers.put(test.source().toString(), test);
    return test.source().toString();
  }

  @Override
  protected String unknown() {
    return offers.keySet().iterator().next() + "#Gone";
  }
}
