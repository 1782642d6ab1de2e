package io.orcastrike.cli.source;

import com.sun.source.util.JavacTask;
import com.sun.source.util.Trees;
import io.orcastrike.api.internal.TextFiles;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.process.TestErrorExplainer;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.internal.loader.HostLibrary;
import io.orcastrike.core.internal.loader.TestFiles;
import io.orcastrike.core.internal.system.Platform;
import io.orcastrike.core.loader.InlineBundle;
import io.orcastrike.maven.MavenLoader;
import io.orcastrike.result.internal.wording.Commands;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.spi.TestNotFoundException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.ForwardingJavaFileObject;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * A {@code .java} file, compiled in memory with the classes beside it that it uses, and the
 * libraries that its //DEPS lines name.
 */
public record JavaSource(Path file, MavenLoader maven) {
  private static final int MAX_MISTAKES = 10;

  /** Like {@link #compile()}, and says so on a console. */
  public Compiled compile(Console console) throws CliException {
    console.doing("compiling " + file.getFileName());
    return compile();
  }

  /** Compiles the source, and finds the files that travel with it. */
  public Compiled compile() throws CliException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    if (compiler == null) {
      throw CliException.of(
          "cannot compile the .java file",
          System.getProperty("java.home"),
          "this Java runtime has no compiler",
          "ORCA_JAVA_HOME=<a JDK> orca run " + file);
    }
    Compiled compiled = compile(compiler, Directives.in(file));
    if (compiled.classes.isEmpty()) {
      throw CliException.of(
          "the source file declares no class",
          file,
          "an empty file, or one with comments only",
          "declare \"public final class MyTest implements LoadTest\"");
    }
    return compiled;
  }

  /**
   * A compiled source. It has the same files in a local run as on a drone.
   *
   * @param root the absolute path of the folder in which the packages start
   * @param files the files that travel with the test, by their names on its class path
   */
  public record Compiled(
      Path file,
      Path root,
      List<Path> otherSources,
      Optional<String> defaultClass,
      Map<String, byte[]> classes,
      Map<String, Path> files,
      List<String> dependencies,
      List<Path> libraries) {

    /** Returns the test's source file, and those whose classes it uses. */
    public List<Path> sources() {
      return Stream.concat(Stream.of(file), otherSources.stream()).toList();
    }

    /** Returns a file's path from the {@link #root}, with slashes. */
    public String pathFromRoot(Path path) {
      return Platform.portable(root.relativize(path.toAbsolutePath().normalize()).toString());
    }

    /** Returns a loader for a local run. */
    TestLoader loader(Optional<String> className) {
      Map<String, Path> others =
          otherSources.stream().collect(Collectors.toMap(this::pathFromRoot, path -> path));
      return TestFiles.compiled(
              file, others, classes, files, libraries, className.or(() -> defaultClass))
          ::find;
    }

    /** Returns the test as a jar that a leader can hand out. */
    public InlineBundle pack(Optional<String> className) throws CliException {
      String type = className.orElseGet(() -> file.getFileName().toString().replace(".java", ""));
      try {
        return InlineBundle.pack(
            type, className.or(() -> defaultClass), classes, files, libraries, dependencies);
      } catch (IOException | IllegalArgumentException e) {
        throw CliException.of(
            "cannot package the test: " + e.getMessage(),
            file,
            "a data file that the test names is too large or unreadable",
            "ls -l " + file.toAbsolutePath().getParent());
      }
    }
  }

  private List<Path> libraries(List<String> dependencies) throws CliException {
    try {
      return maven.libraries(dependencies);
    } catch (TestNotFoundException e) {
      throw new CliException("//DEPS: " + TestErrorExplainer.of(e).getMessage());
    }
  }

  private Compiled compile(JavaCompiler compiler, Directives directives) throws CliException {
    List<Path> libraries = libraries(directives.dependencies());
    DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
    String classPath =
        Stream.of(
                locations(HostLibrary.shared()),
                libraries,
                locations(HostLibrary.copied(file -> has(libraries, file))))
            .flatMap(List::stream)
            .map(Path::toString)
            .collect(Collectors.joining(System.getProperty("path.separator")));
    List<String> options =
        List.of(
            "-proc:none",
            "-parameters",
            "-g",
            "-Xlint:none",
            "-Xdiags:verbose",
            "-Xprefer:source",
            "-cp",
            classPath);
    try (StandardJavaFileManager disk =
            compiler.getStandardFileManager(diagnostics, Locale.ROOT, StandardCharsets.UTF_8);
        Memory memory = new Memory(disk)) {
      List<Source> test = List.of(new Source(disk.getJavaFileObjects(file).iterator().next()));
      JavacTask task = (JavacTask) compiler.getTask(null, memory, diagnostics, options, null, test);
      SourceTree sources = SourceTree.parsedBy(task);
      task.parse();
      requireNoErrors(diagnostics);
      // From there, the compiler reads a file only when it needs the class of that name.
      disk.setLocationFromPaths(StandardLocation.SOURCE_PATH, List.of(sources.root()));
      task.analyze();
      requireNoErrors(diagnostics);
      Map<String, String> read = NamedFiles.in(sources, Trees.instance(task));
      Optional<String> defaultClass = sources.defaultClass(task);
      task.generate();
      requireNoErrors(diagnostics);
      Map<String, Path> files = TravellingFiles.of(file, directives.files(), read, sources.root());
      return new Compiled(
          file,
          sources.root(),
          sources.others(),
          defaultClass,
          memory.classes(),
          files,
          directives.dependencies(),
          libraries);
    } catch (IOException e) {
      throw new UncheckedIOException("compiling " + file, e);
    } catch (RuntimeException e) { // the compiler wraps what a Source throws
      if (e.getCause() instanceof IllegalArgumentException invalid) {
        throw new CliException("cannot read the source file: " + invalid.getMessage());
      }
      throw e;
    }
  }

  private void requireNoErrors(DiagnosticCollector<JavaFileObject> diagnostics)
      throws CliException {
    List<Diagnostic<? extends JavaFileObject>> errors =
        diagnostics.getDiagnostics().stream()
            .filter(each -> each.getKind() == Diagnostic.Kind.ERROR)
            .toList();
    if (errors.isEmpty()) {
      return;
    }
    StringBuilder text = new StringBuilder("%s does not compile".formatted(file.getFileName()));
    errors.stream()
        .limit(MAX_MISTAKES)
        .forEach(error -> text.append("\n").append(error.toString().stripTrailing()));
    if (errors.size() > MAX_MISTAKES) {
      text.append("\nand %s more errors".formatted(errors.size() - MAX_MISTAKES));
    }
    text.append("\n  likely cause: ")
        .append(likelyCause(errors.getFirst().getMessage(Locale.ROOT)))
        .append("\n  try: fix it, then orca check ")
        .append(Commands.quote(file.toString()));
    throw new CliException(text.toString());
  }

  /** Explains the compiler's first error, from which the others often follow. */
  private static String likelyCause(String error) {
    if (error.startsWith("imported module not found")) {
      return "a test can import only the JDK's modules; import packages instead, as in \"import"
          + " io.orcastrike.api.*;\"";
    }
    // "location: ... io.orcastrike.X" follows an unknown member, "method io.orcastrike.X.m(...)"
    // and "method m in class io.orcastrike.X" a call with the wrong arguments.
    if (error.matches("(?s).*(location:|method)[\\w ]* io\\.orcastrike\\..*")) {
      return "Orca's API has no such name, or it takes other arguments; see"
          + " docs/reference/cheat-sheet.md";
    }
    return error.matches("(?s)package \\S+ does not exist|.*(symbol: +class|class file for) .*")
        ? "a typo, a missing import, or a library missing from the //DEPS lines"
        : "an error in the test";
  }

  private static boolean has(List<Path> jars, String file) {
    for (Path jar : jars) {
      try (ZipFile zip = new ZipFile(jar.toFile())) {
        if (zip.getEntry(file) != null) {
          return true;
        }
      } catch (IOException _) {
        // The compiler reports a library that it cannot read.
      }
    }
    return false;
  }

  private static List<Path> locations(List<HostLibrary> libraries) {
    return libraries.stream()
        .flatMap(library -> library.apiClass().stream())
        .map(ClassLocation::of)
        .toList();
  }

  /** A source file that may start with a byte order mark, which the compiler would reject. */
  private static final class Source extends ForwardingJavaFileObject<JavaFileObject> {
    Source(JavaFileObject file) {
      super(file);
    }

    static JavaFileObject unwrap(JavaFileObject file) {
      return file instanceof Source source ? source.fileObject : file;
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) throws IOException {
      return TextFiles.read(Path.of(getName()));
    }
  }

  /** Keeps classes in memory instead of writing them. */
  private static final class Memory extends ForwardingJavaFileManager<StandardJavaFileManager> {
    private final Map<String, ByteArrayOutputStream> written = new TreeMap<>();

    Memory(StandardJavaFileManager disk) {
      super(disk);
    }

    Map<String, byte[]> classes() {
      Map<String, byte[]> classes = new TreeMap<>();
      written.forEach((name, bytes) -> classes.put(name, bytes.toByteArray()));
      return classes;
    }

    @Override
    public Iterable<JavaFileObject> list(
        JavaFileManager.Location location,
        String packageName,
        Set<JavaFileObject.Kind> kinds,
        boolean recurse)
        throws IOException {
      List<JavaFileObject> files = new ArrayList<>();
      for (JavaFileObject file : super.list(location, packageName, kinds, recurse)) {
        files.add(file.getKind() == JavaFileObject.Kind.SOURCE ? new Source(file) : file);
      }
      return files;
    }

    @Override
    public String inferBinaryName(JavaFileManager.Location location, JavaFileObject file) {
      return super.inferBinaryName(location, Source.unwrap(file));
    }

    /** Hides a module-info.java beside the test, since a test always runs on a class path. */
    @Override
    public @Nullable JavaFileObject getJavaFileForInput(
        JavaFileManager.Location location, String className, JavaFileObject.Kind kind)
        throws IOException {
      return location == StandardLocation.SOURCE_PATH && className.equals("module-info")
          ? null
          : super.getJavaFileForInput(location, className, kind);
    }

    @Override
    public JavaFileObject getJavaFileForOutput(
        JavaFileManager.Location location,
        String className,
        JavaFileObject.Kind kind,
        FileObject sibling) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      written.put(className, bytes);
      return new SimpleJavaFileObject(
          URI.create("memory:///" + className.replace('.', '/') + kind.extension), kind) {
        @Override
        public OutputStream openOutputStream() {
          return bytes;
        }
      };
    }
  }
}
