package io.orcastrike.core.internal.bundle;

import io.orcastrike.result.LockedFile;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.spi.TestNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Loads a test that the leader sends. It is unpacked into a temporary folder, which is deleted once
 * the bundle and all tests opened from it are closed.
 *
 * <p>Safe for use by many threads.
 */
public final class InlineBundleLoader implements TestLoader {
  private final Source source;

  /** Gets the bytes of a bundle. */
  public interface Source {
    /**
     * Waits a bounded time for the bytes. Returns empty on timeout.
     *
     * @throws IOException if they cannot be received
     * @throws InterruptedException if the thread is interrupted meanwhile
     */
    Optional<byte[]> get(InlineAddress address) throws IOException, InterruptedException;
  }

  /** Creates a loader. */
  public InlineBundleLoader(Source source) {
    this.source = source;
  }

  /** Creates the leader's loader for a bundle. It finds the same files as the drones. */
  public static InlineBundleLoader of(InlineBundle bundle) {
    return new InlineBundleLoader(address -> Optional.of(bundle.content()));
  }

  @Override
  public TestBundle find(String test) throws TestNotFoundException {
    InlineAddress address = InlineAddress.parse(test).orElseThrow(() -> unknown(test));
    try {
      byte[] content = source.get(address).orElseThrow(() -> notSent(address));
      Path folder = Files.createTempDirectory("orca-inline");
      try {
        return unpack(address, content, folder);
      } catch (IOException | RuntimeException | Error e) {
        UnpackedBundle.delete(folder);
        throw e;
      }
    } catch (IOException e) {
      throw TestNotFoundException.of(
          "the test %s cannot be received or unpacked: %s"
              .formatted(address.name(), e.getMessage()),
          System.getProperty("java.io.tmpdir"),
          "its rights, or a full disk",
          "another java.io.tmpdir",
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw TestNotFoundException.of(
          "getting %s was interrupted".formatted(address.name()),
          address,
          "the run has ended",
          "once more",
          e);
    }
  }

  private static TestNotFoundException notSent(InlineAddress address) {
    return TestNotFoundException.of(
        "the leader has not sent the test %s in time".formatted(address.name()),
        address,
        "the leader has ended, or its connection is slow",
        "once more, or publish the test: mvn deploy");
  }

  private static TestNotFoundException unknown(String test) {
    return TestNotFoundException.of(
        "a test that is sent by its leader must be named inline:NAME:SIZE:SHA-256",
        test,
        "no leader has announced it",
        "orca lead with a source, such as ShopTest.java");
  }

  private static TestBundle unpack(InlineAddress address, byte[] content, Path folder)
      throws IOException {
    Path jar = Files.write(folder.resolve(address.name() + ".jar"), content);
    List<Path> classPath = new ArrayList<>(List.of(jar));
    List<LockedFile> lock = new ArrayList<>();
    lock.add(new LockedFile(address.name() + ".jar", Sha256.hex(content)));
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      for (ZipEntry entry :
          zip.stream().filter(each -> each.getName().startsWith(InlineBundle.LIBRARIES)).toList()) {
        Path library = folder.resolve("library-%s.jar".formatted(classPath.size()));
        try (InputStream in = zip.getInputStream(entry)) {
          Files.copy(in, library);
        }
        classPath.add(library);
        lock.add(
            new LockedFile(
                entry.getName().substring(InlineBundle.LIBRARIES.length()), Sha256.hex(library)));
      }
    }
    return new UnpackedBundle(
        TestFiles.of(classPath, Optional.empty()).found(address.toString(), lock), folder);
  }
}
