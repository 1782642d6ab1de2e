package io.orcastrike.core.internal.loader;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSigner;
import java.util.function.Consumer;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/** A jar on a test's class path. A multi-release jar resolves to the running Java version. */
final class JarClassPathEntry implements ClassPathEntry {
  private static final JarUrls URLS = new JarUrls();

  private final Path path;
  private final URL location;
  private final JarFile jar;

  private JarClassPathEntry(Path path, JarFile jar) throws IOException {
    this.path = path;
    this.location = path.toUri().toURL();
    this.jar = jar;
  }

  /**
   * Opens a jar.
   *
   * @throws BadFileException if the file is not a jar
   */
  static JarClassPathEntry open(Path path) throws IOException {
    if (!Files.exists(path)) {
      throw new FileNotFoundException("no such file: " + path.toAbsolutePath());
    }
    try {
      return new JarClassPathEntry(
          path, new JarFile(path.toFile(), true, ZipFile.OPEN_READ, JarFile.runtimeVersion()));
    } catch (ZipException e) {
      throw BadFileException.noJar(path, e);
    }
  }

  @Override
  public Path path() {
    return path;
  }

  @Override
  public URL location() {
    return location;
  }

  @Override
  public void forEachName(Consumer<String> action) {
    jar.stream().filter(entry -> !entry.isDirectory()).map(JarEntry::getName).forEach(action);
  }

  @Override
  public @Nullable ClassPathResource find(String name) {
    JarEntry entry = jar.getJarEntry(name);
    return entry == null ? null : new Entry(entry);
  }

  @Override
  public @Nullable Manifest manifest() throws IOException {
    return jar.getManifest();
  }

  @Override
  public void close() throws IOException {
    jar.close();
  }

  private final class Entry implements ClassPathResource {
    private final JarEntry entry;

    Entry(JarEntry entry) {
      this.entry = entry;
    }

    @Override
    public ClassPathEntry classPathEntry() {
      return JarClassPathEntry.this;
    }

    @Override
    public URL url() {
      try {
        String escaped = new URI("file", "", "/" + entry.getRealName(), null).getRawPath();
        return URL.of(URI.create("jar:" + location + "!" + escaped), URLS);
      } catch (URISyntaxException | java.net.MalformedURLException e) {
        throw new IllegalStateException("cannot create a URL for jar entry " + entry.getName(), e);
      }
    }

    @Override
    public InputStream open() throws IOException {
      try {
        return jar.getInputStream(entry);
      } catch (SecurityException e) {
        throw BadFileException.signature(path, e);
      }
    }

    @Override
    public CodeSigner @Nullable [] signers() {
      return entry.getCodeSigners();
    }
  }

  /**
   * Opens {@code jar:} URLs as the JDK does, but without its cache: that keeps each jar open for as
   * long as the process lives.
   */
  private static final class JarUrls extends URLStreamHandler {

    @Override
    protected URLConnection openConnection(URL url) throws IOException {
      URLConnection connection = URI.create(url.toExternalForm()).toURL().openConnection();
      connection.setUseCaches(false);
      return connection;
    }
  }
}
