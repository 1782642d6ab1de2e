package io.orcastrike.core.internal.plugin;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * Loads plug-ins apart from Orca's libraries, so that a broker's client can bring its own Netty.
 * Orca and SLF4J come from the host. So does Jackson, if the host has it and the plug-ins do not.
 *
 * <p>Safe for use by many threads.
 */
final class PluginClassLoader extends URLClassLoader {
  private static final String JACKSON = "com/fasterxml/jackson/core/JsonParser.class";

  static {
    registerAsParallelCapable();
  }

  private final ClassLoader host;
  private final List<String> shared;

  private PluginClassLoader(URL[] files, ClassLoader host) {
    super("plugins", files, ClassLoader.getPlatformClassLoader());
    this.host = host;
    this.shared =
        findResource(JACKSON) == null
            ? List.of("io.orcastrike.", "org.slf4j.", "com.fasterxml.jackson.")
            : List.of("io.orcastrike.", "org.slf4j.");
  }

  /** Checks the files first, since a class loader silently skips those that it cannot read. */
  static PluginClassLoader of(List<Path> path, ClassLoader host) throws IOException {
    Set<Path> files = new LinkedHashSet<>();
    for (Path entry : path) {
      if (!Files.exists(entry)) {
        throw new IOException("plug-in not found: " + entry.toAbsolutePath());
      }
      for (Path jar : jarsIn(entry)) {
        requireJar(jar);
        files.add(jar.toRealPath());
      }
      if (Files.isDirectory(entry)) {
        files.add(entry.toRealPath());
      }
    }
    List<URL> urls = new ArrayList<>();
    for (Path file : files) {
      urls.add(file.toUri().toURL());
    }
    return new PluginClassLoader(urls.toArray(URL[]::new), host);
  }

  private static List<Path> jarsIn(Path entry) throws IOException {
    if (!Files.isDirectory(entry)) {
      return List.of(entry);
    }
    try (Stream<Path> files = Files.list(entry)) {
      return files.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
    } catch (IOException e) {
      throw new IOException("cannot read the folder of plug-ins: " + e, e);
    }
  }

  private static void requireJar(Path file) throws IOException {
    try (JarFile jar = new JarFile(file.toFile())) {
      jar.getManifest();
    } catch (IOException e) {
      throw new IOException("%s is not a readable jar: %s".formatted(file, e.getMessage()), e);
    }
  }

  /** Rejects two versions of a plug-in, of which the first would silently win. */
  void requireOneCopy(Class<?> provider) throws IOException {
    List<URL> copies =
        Collections.list(findResources(provider.getName().replace('.', '/') + ".class"));
    if (copies.size() > 1) {
      throw new IOException(
          "%s is on the path more than once; remove all but one of %s"
              .formatted(provider.getName(), copies));
    }
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (shared.stream().anyMatch(name::startsWith)) {
      try {
        return host.loadClass(name);
      } catch (ClassNotFoundException _) {
        // A module that the host lacks may be among the plug-ins' libraries.
      }
    }
    return super.loadClass(name, resolve);
  }
}
