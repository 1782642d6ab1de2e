package io.orcastrike.cli.source;

import io.orcastrike.core.internal.bundle.PrivateFolder;
import io.orcastrike.core.loader.InlineBundle;
import io.orcastrike.result.RunInfo;
import io.orcastrike.spi.ResultSink;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;

/** Saves an inline test with its run's files, so that its result can be recovered. */
public record BundleSaver(InlineBundle jar, Function<String, Path> folder) implements ResultSink {

  @Override
  public String name() {
    return PrivateFolder.TEST;
  }

  @Override
  public void started(RunInfo info) throws Exception {
    Path place = PrivateFolder.makeIn(folder.apply(info.runId()));
    Files.write(place.resolve(PrivateFolder.TEST), jar.content());
  }
}
