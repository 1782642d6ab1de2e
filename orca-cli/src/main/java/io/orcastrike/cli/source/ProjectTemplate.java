package io.orcastrike.cli.source;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** The files of a new project. */
public final class ProjectTemplate {
  private ProjectTemplate() {}

  /**
   * Returns the files by their paths.
   *
   * @param version of Orca
   * @param gradle whether to build it with Gradle, else with Maven
   */
  public static Map<String, String> files(String name, String version, boolean gradle) {
    String type = typeName(name);
    String pack = name.replace("-", "");
    Map<String, String> sources = new LinkedHashMap<>();
    if (gradle) {
      sources.put("settings.gradle", "settings.gradle");
      sources.put("build.gradle", "build.gradle");
    } else {
      sources.put("pom.xml", "pom.xml");
    }
    sources.put("src/main/java/%s/%s.java".formatted(pack, type), "Type.java");
    sources.put("src/test/java/%s/%sTest.java".formatted(pack, type), "TypeTest.java");
    sources.put("src/test/resources/junit-platform.properties", "junit-platform.properties");
    sources.put("AGENTS.md", "AGENTS.md");
    sources.replaceAll(
        (path, source) ->
            read(source)
                .replace("$NAME", name)
                .replace("$VERSION", version)
                .replace("$PACKAGE", pack)
                .replace("$TYPE", type)
                .replace("$BUILD", gradle ? "gradle" : "mvn")
                .replace("$OUTPUT", gradle ? "build" : "target"));
    return sources;
  }

  /** Derives a class name from the words of any text. */
  public static String typeName(String text) {
    StringBuilder type = new StringBuilder();
    for (String word : text.split("[^A-Za-z0-9]+", -1)) {
      if (!word.isEmpty()) {
        type.append(word.substring(0, 1).toUpperCase(Locale.ROOT)).append(word.substring(1));
      }
    }
    return type.toString();
  }

  private static String read(String name) {
    try (InputStream file =
        ProjectTemplate.class.getResourceAsStream("/io/orcastrike/cli/project/" + name)) {
      return new String(Objects.requireNonNull(file, name).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
