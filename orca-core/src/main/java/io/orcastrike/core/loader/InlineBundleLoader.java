package io.orcastrike.core.loader;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.internal.Sha256;
import io.orcastrike.core.internal.loader.BundleLock;
import io.orcastrike.core.internal.loader.TestFiles;
import io.orcastrike.result.LockedFile;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.spi.TestNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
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
@Experimental
public final class InlineBundleLoader implements TestLoader {
  private final Source source;
  private final LibraryResolver resolver;

  /** Gets the bytes of a bundle. */
  @Experimental
  public interface Source {
    /**
     * Waits a bounded time for the bytes. Returns empty if they did not arrive intact.
     *
     * @throws IOException if they cannot be received
     * @throws InterruptedException if the thread is interrupted meanwhile
     */
    Optional<byte[]> get(InlineAddress address) throws IOException, InterruptedException;
  }

  /** Creates a loader. The files that the resolver fetches are part of a test's lock. */
  public InlineBundleLoader(Source source, LibraryResolver resolver) {
    this.source = source;
    this.resolver = resolver;
  }

  /** Creates the leader's loader for a bundle. It finds the same files as the drones. */
  public static InlineBundleLoader of(InlineBundle bundle, LibraryResolver resolver) {
    return new InlineBundleLoader(_ -> Optional.of(bundle.content()), resolver);
  }

  @Override
  public TestBundle find(String test) throws TestNotFoundException {
    InlineAddress address = InlineAddress.parse(test).orElseThrow(() -> unknown(test));
    try {
      byte[] content = source.get(address).orElseThrow(() -> notSent(address));
      Path folder = Files.createTempDirectory("orca-inline");
      try {
        return unpack(address, content, folder);
      } catch (IOException | TestNotFoundException | RuntimeException | Error e) {
        UnpackedBundle.delete(folder);
        throw e;
      }
    } catch (IOException e) {
      throw TestNotFoundException.of(
          "cannot receive or unpack test %s: %s".formatted(address.name(), e.getMessage()),
          System.getProperty("java.io.tmpdir"),
          "missing permissions or a full disk",
          "set java.io.tmpdir to another folder",
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw TestNotFoundException.of(
          "interrupted while receiving %s".formatted(address.name()),
          address,
          "the run has ended",
          "retry",
          e);
    }
  }

  private static TestNotFoundException notSent(InlineAddress address) {
    return TestNotFoundException.of(
        "test %s did not arrive intact".formatted(address.name()),
        address,
        "the leader did not send it, or it was changed on the way",
        "retry, or publish the test with mvn deploy");
  }

  private static TestNotFoundException unknown(String test) {
    return TestNotFoundException.of(
        "invalid inline test address; expected inline:NAME:SIZE:SHA-256",
        test,
        "the address does not come from a leader",
        "start the run from the test's source file");
  }

  private TestBundle unpack(InlineAddress address, byte[] content, Path folder)
      throws IOException, TestNotFoundException {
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
      for (Path library : fetchLibraries(zip)) {
        classPath.add(library);
        lock.add(BundleLock.entryOf(library));
      }
    }
    return new UnpackedBundle(
        TestFiles.of(classPath, Optional.empty()).found(address.toString(), lock), folder);
  }

  private List<Path> fetchLibraries(ZipFile zip) throws IOException, TestNotFoundException {
    ZipEntry entry = zip.getEntry(InlineBundle.DEPENDENCIES);
    if (entry == null) {
      return List.of();
    }
    try (InputStream in = zip.getInputStream(entry)) {
      String list = new String(in.readNBytes(InlineBundle.MAX_BYTES), StandardCharsets.UTF_8);
      return resolver.resolve(list.lines().toList());
    } catch (TestNotFoundException e) {
      TestNotFoundException problem =
          new TestNotFoundException(
              "cannot fetch the test's libraries, which are too large to send: " + e.getMessage(),
              e);
      throw e.setting().map(problem::withSetting).orElse(problem);
    }
  }
}
