package io.orcastrike.importer;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.LoadTest;
import io.orcastrike.core.DebugRun;
import io.orcastrike.core.Orca;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javax.tools.ToolProvider;

/** Generated tests named {@code Test0}, {@code Test1} and so on, compiled in a folder. */
record CompiledTests(List<TestFromRecording> tests, Path folder) {
  static CompiledTests of(List<TestFromRecording> tests, Path folder) throws IOException {
    List<String> arguments = new ArrayList<>(List.of("-proc:none", "-encoding", "UTF-8"));
    for (int i = 0; i < tests.size(); i++) {
      Files.writeString(folder.resolve("Test" + i + ".csv"), tests.get(i).users());
      arguments.add(
          Files.writeString(folder.resolve("Test" + i + ".java"), tests.get(i).source())
              .toString());
    }
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, errors, errors, arguments.toArray(String[]::new));
    assertThat(status).as("%s", errors).isZero();
    return new CompiledTests(tests, folder);
  }

  /** Runs one visit as {@code orca check --once} does, and asserts that it succeeds. */
  void run(int index, Map<String, String> parameters, UnaryOperator<String> secrets)
      throws Exception {
    URL[] classPath = {folder.toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(classPath, getClass().getClassLoader())) {
      Class<? extends LoadTest> type = loader.loadClass("Test" + index).asSubclass(LoadTest.class);
      DebugRun run =
          DebugRun.of(
              Orca.test(() -> create(type))
                  .parameters(parameters)
                  .secrets(name -> Optional.of(secrets.apply(name))));

      String source = tests.get(index).source();
      assertThat(run.failure()).as("%s", source).isEmpty();
      assertThat(run.results().getFirst().failure()).as("%s", source).isEmpty();
    }
  }

  private static LoadTest create(Class<? extends LoadTest> type) {
    try {
      return type.getConstructor().newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
