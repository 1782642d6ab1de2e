package io.orcastrike.testkit.loader;

import io.orcastrike.core.loader.InlineAddress;
import io.orcastrike.core.loader.InlineBundle;
import io.orcastrike.core.loader.InlineBundleLoader;
import io.orcastrike.core.loader.LibraryResolver;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.testkit.SampleTestFiles;
import io.orcastrike.testkit.TestLoaderContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;

/** Tests that a leader sends, as its drones get them. */
@Tag("slow")
class InlineBundleLoaderContractTest extends TestLoaderContract {
  private final Map<InlineAddress, byte[]> sent = new ConcurrentHashMap<>();

  @Override
  protected TestLoader loader() {
    return new InlineBundleLoader(
        address -> Optional.ofNullable(sent.get(address)), LibraryResolver.NONE);
  }

  @Override
  protected String offer(SampleTestFiles test) throws IOException {
    Path classFile = test.classes().resolve(SampleTestFiles.CLASS + ".class");
    InlineBundle bundle =
        InlineBundle.pack(
            SampleTestFiles.CLASS,
            Optional.empty(),
            Map.of(SampleTestFiles.CLASS, Files.readAllBytes(classFile)),
            Map.of(SampleTestFiles.RESOURCE, test.classes().resolve(SampleTestFiles.RESOURCE)),
            List.of(test.library()));
    sent.put(bundle.address(), bundle.content());
    return bundle.address().toString();
  }

  @Override
  protected String unknown() {
    return "inline:Gone:99:" + "0".repeat(64);
  }
}
