package io.orcastrike.cli.source;

import io.orcastrike.api.internal.Resources;
import io.orcastrike.maven.MavenLoader;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The files of a new project. */
public final class ProjectTemplate {
  /** The folder in which a project carries Orca's libraries. */
  public static final String REPOSITORY_FOLDER = "orca-repository";

  /** The Maven wrapper's shell script, which must be made executable. */
  public static final String WRAPPER = "mvnw";

  private static final String DEFAULT_ID = "orca";

  /** Not {@code project.baseUri}: Maven decodes its escapes wrongly for letters such as "ü". */
  private static final String PROJECT_URL = "file://${project.basedir}/";

  private ProjectTemplate() {}

  /**
   * What the test speaks. A template's line that starts with {@code $GRPC} is for that one only.
   */
  public enum Protocol {
    HTTP,
    GRPC
  }

  /** A Maven repository that Orca has been deployed to. */
  public record Repository(String id, String url) {
    /**
     * Parses {@code URL} or {@code ID=URL}.
     *
     * @throws IllegalArgumentException if either is malformed, or the URL contains credentials
     */
    public static Repository parse(String text) {
      String[] parts = (text.matches("[^:/]*=.*") ? text : DEFAULT_ID + "=" + text).split("=", 2);
      MavenLoader.builder().repository(parts[0], parts[1]); // validates both
      return new Repository(parts[0], parts[1]);
    }
  }

  /**
   * Returns the files by their paths.
   *
   * @param version of Orca
   * @param gradle whether to build it with Gradle, else with Maven
   * @param repository where the build finds Orca; if empty, in {@link #REPOSITORY_FOLDER}
   */
  public static Map<String, String> files(
      String name,
      String version,
      boolean gradle,
      Protocol protocol,
      Optional<Repository> repository) {
    String type = typeName(name);
    String pack = name.replace("-", "");
    Map<String, String> sources = new LinkedHashMap<>();
    if (gradle) {
      sources.put("settings.gradle", "settings.gradle");
      sources.put("build.gradle", "build.gradle");
      sources.put("gradle/orca.gradle", "orca.gradle");
    } else {
      sources.put("pom.xml", "pom.xml");
      sources.put(".gitattributes", "gitattributes");
    }
    String test = "src/main/java/%s/%s.java".formatted(pack, type);
    if (protocol == Protocol.GRPC) {
      sources.put("src/main/proto/greeter.proto", "greeter.proto");
      sources.put(test, "GrpcType.java");
    } else {
      sources.put(test, "Type.java");
    }
    sources.put("src/test/java/%s/%sTest.java".formatted(pack, type), "TypeTest.java");
    sources.put("src/test/resources/junit-platform.properties", "junit-platform.properties");
    sources.put("AGENTS.md", "AGENTS.md");
    sources.put("README.md", "README.md");
    sources.put(".gitignore", "gitignore");
    String origin = repository.isPresent() ? "origin-remote.md" : "origin-folder.md";
    String url =
        repository
            .map(Repository::url)
            .map(text -> gradle ? text.replace("'", "%27") : text.replace("&", "&amp;"))
            .orElse(gradle ? REPOSITORY_FOLDER : PROJECT_URL + REPOSITORY_FOLDER);
    sources.replaceAll(
        (_, source) ->
            read(source)
                .replaceAll("(?m)^\\$" + protocol + " ?", "")
                .replaceAll("(?m)^\\$(HTTP|GRPC).*\\R", "")
                .replace("$ORIGIN", read(origin).strip())
                .replace("$TOOL", read(gradle ? "tool-gradle.md" : "tool-maven.md").strip())
                .replace("$NAME", name)
                .replace("$VERSION", version)
                .replace("$PACKAGE", pack)
                .replace("$TYPE", type)
                .replace("$BUILD", gradle ? "gradle" : "./mvnw")
                .replace("$OUTPUT", gradle ? "build" : "target")
                .replace("$ID", repository.map(Repository::id).orElse(DEFAULT_ID))
                .replace("$URL", url));
    // These are not templates: Orca's build copies them from its own repository.
    sources.put("cheat-sheet.md", read("cheat-sheet.md"));
    if (!gradle) {
      sources.put(WRAPPER, read(WRAPPER));
      sources.put("mvnw.cmd", read("mvnw.cmd"));
      sources.put(".mvn/wrapper/maven-wrapper.properties", read("maven-wrapper.properties"));
    }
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
    return Resources.text(
        "/io/orcastrike/cli/project/" + name, ProjectTemplate.class::getResourceAsStream);
  }
}
