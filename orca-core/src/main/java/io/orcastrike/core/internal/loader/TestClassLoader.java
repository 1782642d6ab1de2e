package io.orcastrike.core.internal.loader;

import io.orcastrike.core.internal.loader.HostLibrary.Mode;
import io.orcastrike.core.internal.system.Platform;
import io.orcastrike.core.internal.testcode.TestCodeRunner;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.security.Provider;
import java.security.SecureClassLoader;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.Attributes;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An isolating class loader that sees a test's files and the JDK, so that its libraries cannot
 * conflict with Orca's. Only a {@link HostLibrary} comes from the host.
 *
 * <p>It opens only the given files, whose digests were checked. A {@link java.net.URLClassLoader}
 * cannot be told so: it also opens each jar that a manifest names, and searches it before the rest.
 *
 * <p>A test without a Jackson of its own gets a private copy of the host's. It may have been
 * compiled against that one, and the JVM silently drops annotations whose classes are missing, such
 * as {@code @JsonIgnore}. Unlike shared classes, a copy keeps no caches that outlive the test.
 *
 * <p>Safe for use by many threads.
 */
final class TestClassLoader extends SecureClassLoader implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(TestClassLoader.class);

  private static final String JDBC_DRIVERS = "io.orcastrike.core.internal.loader.JdbcDrivers";

  /** The difference between a class file's major version and its Java version. */
  private static final int VERSIONS_BEFORE_JAVA = 44;

  static {
    registerAsParallelCapable();
  }

  private final ClassLoader host;
  private final Map<String, byte[]> compiled;
  private final CodeSource compiledFrom;
  private final Set<Path> reportedUnlisted = ConcurrentHashMap.newKeySet();
  private volatile List<ClassPathEntry> classPath;
  private volatile AutoCloseable drivers = () -> {};

  /**
   * Takes ownership of the class path and closes it later.
   *
   * @param classPath starts with the source's folder, if classes were compiled in memory
   * @param compiled classes compiled in memory, by name
   * @param compiledFrom where those come from
   */
  TestClassLoader(
      List<ClassPathEntry> classPath,
      Map<String, byte[]> compiled,
      URL compiledFrom,
      ClassLoader host) {
    super("test", ClassLoader.getPlatformClassLoader());
    this.classPath = List.copyOf(classPath);
    this.compiled = Map.copyOf(compiled);
    this.compiledFrom = new CodeSource(compiledFrom, (CodeSigner[]) null);
    this.host = host;
  }

  /** Registers the test's JDBC drivers, if it has any, until this loader is closed. */
  void registerDrivers() throws IOException {
    if (ModuleLayer.boot().findModule("java.sql").isEmpty()) {
      return;
    }
    // DriverManager looks for drivers only once, with the context class loader of its first caller.
    // If that were the test, the host would never get its own drivers.
    TestCodeRunner.here(host, () -> DriverManager.getDrivers());
    if (find("META-INF/services/java.sql.Driver") == null) {
      return;
    }
    try (InputStream file = TestClassLoader.class.getResourceAsStream("JdbcDrivers.class")) {
      byte[] copy = Objects.requireNonNull(file).readAllBytes();
      Constructor<?> constructor =
          defineClass(JDBC_DRIVERS, copy, 0, copy.length).getDeclaredConstructor();
      constructor.setAccessible(true);
      drivers = (AutoCloseable) constructor.newInstance();
    } catch (ReflectiveOperationException | LinkageError e) {
      LOG.warn("cannot register the test's JDBC drivers", e); // the test may not need them
    }
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!HostLibrary.isShared(name)) {
      return super.loadClass(name, resolve);
    }
    try {
      return host.loadClass(name);
    } catch (ClassNotFoundException _) {
      throw notFound(name);
    }
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    Class<?> type = findAndDefine(name);
    if (Provider.class.isAssignableFrom(type)) {
      SecurityProviders.defined(type.asSubclass(Provider.class));
    }
    return type;
  }

  private Class<?> findAndDefine(String name) throws ClassNotFoundException {
    byte @Nullable [] bytes = compiled.get(name);
    if (bytes != null) {
      return defineClass(name, bytes, 0, bytes.length, compiledFrom);
    }
    try {
      String file = fileOf(name);
      ClassPathEntry entry = find(file);
      if (entry != null && !HostLibrary.isOfOrca(name)) {
        return define(name, entry);
      }
      try (InputStream ofHost = isCopied(name) ? host.getResourceAsStream(file) : null) {
        if (ofHost != null) {
          byte[] copy = ofHost.readAllBytes();
          return defineClass(name, copy, 0, copy.length);
        }
      }
    } catch (IOException | IllegalStateException e) { // closed meanwhile
      throw new ClassNotFoundException(
          "cannot read class %s: %s".formatted(name, e.getMessage()), e);
    }
    throw notFound(name);
  }

  /** Returns a plain exception: a subclass would lose its fields when the JVM recreates it. */
  private ClassNotFoundException notFound(String name) {
    MissingModule module = missingModuleOf(name);
    return new ClassNotFoundException(
        module == null ? name + " not found on the test class path" : module.message());
  }

  /** Returns the module of Orca that a class belongs to, if the test does not get it, or null. */
  @Nullable MissingModule missingModuleOf(String className) {
    HostLibrary owner = HostLibrary.of(className);
    if (owner == null) {
      return HostLibrary.isOfOrca(className) ? MissingModule.notForTests(className) : null;
    }
    return owner.isMissingModule(file -> host.getResource(file) != null)
        ? MissingModule.notInHost(owner)
        : null;
  }

  private boolean isCopied(String name) {
    Mode mode = HostLibrary.modeOf(name);
    return mode == Mode.COPIED
        || (mode == Mode.COPIED_WITHOUT_JACKSON
            && !HostLibrary.hasJackson(file -> find(file) != null));
  }

  private Class<?> define(String name, ClassPathEntry entry) throws IOException {
    byte[] bytes = entry.bytes(fileOf(name));
    int feature = feature(bytes);
    if (feature > Runtime.version().feature()) {
      throw new UnsupportedClassVersionError(
          "%s was compiled for Java %s, but this is Java %s"
              .formatted(name, feature, Runtime.version().feature()));
    }
    CodeSource source = new CodeSource(entry.path().toUri().toURL(), entry.signers(fileOf(name)));
    if (name.contains(".")) {
      joinPackage(name.substring(0, name.lastIndexOf('.')), entry, source.getLocation());
    }
    return defineClass(name, bytes, 0, bytes.length, source);
  }

  /** Returns the Java version that a class file targets, or 0 if the file is too short. */
  private static int feature(byte[] content) {
    return content.length < 8
        ? 0
        : ((content[6] & 0xff) << 8 | (content[7] & 0xff)) - VERSIONS_BEFORE_JAVA;
  }

  /** Defines a package as the manifest describes it. A sealed one has the classes of one jar. */
  private void joinPackage(String name, ClassPathEntry entry, URL location) throws IOException {
    Manifest manifest = entry.manifest();
    Attributes info = new Attributes(manifest.getMainAttributes());
    info.putAll(manifest.getEntries().getOrDefault(name.replace('.', '/') + "/", new Attributes()));
    boolean seals = Boolean.parseBoolean(info.getValue(Attributes.Name.SEALED));
    if (getDefinedPackage(name) == null) {
      try {
        definePackage(
            name,
            info.getValue(Attributes.Name.SPECIFICATION_TITLE),
            info.getValue(Attributes.Name.SPECIFICATION_VERSION),
            info.getValue(Attributes.Name.SPECIFICATION_VENDOR),
            info.getValue(Attributes.Name.IMPLEMENTATION_TITLE),
            info.getValue(Attributes.Name.IMPLEMENTATION_VERSION),
            info.getValue(Attributes.Name.IMPLEMENTATION_VENDOR),
            seals ? location : null);
      } catch (IllegalArgumentException _) {
        // another thread won
      }
    }
    Package defined = getDefinedPackage(name);
    if (defined.isSealed() ? !defined.isSealed(location) : seals) {
      throw new SecurityException(
          "sealing violation: package %s is sealed, but also has classes in %s"
              .formatted(name, entry.path()));
    }
  }

  /** Returns the jars and folders in their order, or none once this is closed. */
  List<ClassPathEntry> classPath() {
    return classPath;
  }

  /** Returns the content of one of the test's own class files, which is empty if it has none. */
  byte[] classFile(String name) throws IOException {
    ClassPathEntry entry = compiled.containsKey(name) ? null : find(fileOf(name));
    return entry == null ? compiled.getOrDefault(name, new byte[0]) : entry.bytes(fileOf(name));
  }

  private static String fileOf(String className) {
    return className.replace('.', '/') + ".class";
  }

  private @Nullable ClassPathEntry find(String name) {
    return entriesWith(name).findFirst().orElse(null);
  }

  private Stream<ClassPathEntry> entriesWith(String name) {
    List<ClassPathEntry> entries = isNativeCodeOfHost(name) ? List.of() : classPath;
    if (!compiled.isEmpty() && !entries.isEmpty() && !entries.getFirst().has(name)) {
      reportIfUnlisted(entries.getFirst().path(), name);
    }
    return entries.stream().filter(entry -> entry.has(name));
  }

  /**
   * Tells whether the JVM's class path has this native library too. When a test's copy of Netty's
   * library is unloaded, it unregisters the native methods of the classes that the system class
   * loader has under the same names. Without the file, the test's Netty uses the JDK's sockets.
   */
  private static boolean isNativeCodeOfHost(String name) {
    return name.startsWith("META-INF/native/") && ClassLoader.getSystemResource(name) != null;
  }

  /** Warns once of a file that lies beside the test's source, but is not one of its files. */
  private void reportIfUnlisted(Path folder, String name) {
    Path file = Platform.resolve(folder, name).orElse(folder);
    if (file.startsWith(folder) && Files.isRegularFile(file) && reportedUnlisted.add(file)) {
      LOG.warn(
          "{} is not on the test's class path. If drones need it, list it in a //FILES line;"
              + " if only setUp does, read it with Files",
          name);
    }
  }

  @Override
  protected @Nullable URL findResource(String name) {
    try {
      ClassPathEntry entry = find(name);
      return entry == null ? null : entry.url(name);
    } catch (IOException | IllegalStateException _) { // closed meanwhile
      return null;
    }
  }

  @Override
  protected Enumeration<URL> findResources(String name) throws IOException {
    List<URL> urls = new ArrayList<>();
    for (ClassPathEntry entry : entriesWith(name).toList()) {
      urls.add(entry.url(name));
    }
    return Collections.enumeration(urls);
  }

  /** Reads from the files that are open here, so that closing the loader closes the stream. */
  @Override
  public @Nullable InputStream getResourceAsStream(String name) {
    try {
      ClassPathEntry entry = find(name);
      return entry == null ? getParent().getResourceAsStream(name) : entry.read(name);
    } catch (IOException | IllegalStateException _) { // as in the JDK: treat as missing
      return getParent().getResourceAsStream(name);
    }
  }

  /**
   * Closes all files, after which classes that were not loaded before are not found any more. If
   * the test still has threads, this happens in the background, within 12 s.
   */
  @Override
  public void close() {
    LingeringThreads.afterEnd(this, this::closeFiles);
  }

  private void closeFiles() {
    SecurityProviders.release(this);
    try {
      drivers.close();
    } catch (Exception | LinkageError e) {
      LOG.warn("cannot deregister the test's JDBC drivers", e);
    }
    List<ClassPathEntry> open = classPath;
    classPath = List.of();
    open.forEach(ClassPathEntry::close);
    ClosedLoaders.add(this, new File(compiledFrom.getLocation().getPath()).getName());
  }
}
