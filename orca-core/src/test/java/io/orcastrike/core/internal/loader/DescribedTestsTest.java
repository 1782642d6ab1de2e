package io.orcastrike.core.internal.loader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.Parameters;
import io.orcastrike.core.loader.Compiled;
import io.orcastrike.core.loader.Jar;
import io.orcastrike.spi.LoadedBundle;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestNotFoundException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DescribedTestsTest {
  private final DescribedTests tests = new DescribedTests();

  @TempDir Path folder;

  @AfterEach
  void close() {
    tests.clear();
  }

  @Test
  void reusesClassesOnlyForTheSameFilesParametersAndSecrets() throws Exception {
    TestBundle shop = shop("");
    LoadedBundle first = use(shop, "staging", "1234");
    LoadedBundle again = use(shop, "staging", "1234");

    assertThat(again.classLoader()).isSameAs(first.classLoader());
    assertThat(again.test()).isNotSameAs(first.test());
    assertThat(
            List.of(
                first,
                use(shop, "production", "1234"),
                use(shop, "staging", "5678"),
                use(shop("int changed;"), "staging", "1234")))
        .extracting(LoadedBundle::classLoader)
        .doesNotHaveDuplicates();
  }

  @Test
  void lendsLoaderToOneCallAtOnce() throws Exception {
    TestBundle shop = shop("");
    LoadedBundle first = use(shop, (loaded, _) -> loaded);
    LoadedBundle inner = use(shop, (_, _) -> use(shop, (loaded, _) -> loaded));

    assertThat(inner.classLoader()).isNotSameAs(first.classLoader());
  }

  @Test
  void closesTheOldestBeyondTheLimitAndAllWhenCleared() throws Exception {
    TestBundle shop = shop("");
    List<LoadedBundle> all = new ArrayList<>();
    for (int i = 0; i <= DescribedTests.MAX_KEPT; i++) {
      all.add(use(shop, "host" + i, "1234"));
    }
    assertThat(all.stream().filter(each -> !isOpen(each))).containsExactly(all.getFirst());

    all.add(
        use(
            shop,
            (inUse, _) -> {
              tests.clear();
              return inUse;
            }));
    assertThat(all).noneMatch(DescribedTestsTest::isOpen);
  }

  @Test
  void dropsLoaderAfterAnyFailureButAWrongParameter() throws Exception {
    TestBundle shop = shop("");
    LoadedBundle first = use(shop, (loaded, _) -> loaded);

    assertThatThrownBy(() -> use(shop, (_, given) -> given.text("missing")));
    assertThat(isOpen(first)).isTrue();
    assertThatThrownBy(() -> use(shop, (_, _) -> List.of().getFirst()));
    assertThat(isOpen(first)).isFalse();
  }

  @Test
  void boundsOverdueCallsWhateverTheirParametersAndKeepsNone() throws Exception {
    TestBundle shop = shop("");
    List<LoadedBundle> late = new ArrayList<>();

    assertThatThrownBy(() -> hangAgainAndAgain(shop, late))
        .hasMessageEndingWith("4 earlier descriptions ran out of time, and are still running");

    assertThat(late).hasSize(DescribedTests.MAX_OVERDUE).noneMatch(DescribedTestsTest::isOpen);
    assertThat(isOpen(use(shop, (loaded, _) -> loaded))).isTrue();
  }

  /** Begins each call, with other parameters, while the earlier ones are overdue. */
  private Object hangAgainAndAgain(TestBundle test, List<LoadedBundle> late) {
    try {
      return tests.use(
          test,
          Map.of("users", Integer.toString(late.size())),
          _ -> Optional.empty(),
          () -> true,
          (loaded, _) -> {
            late.add(loaded);
            return late.size() > DescribedTests.MAX_OVERDUE ? late : hangAgainAndAgain(test, late);
          });
    } catch (TestNotFoundException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void loadsTestAnewIfItsConstructorWorksOnlyOnce() throws Exception {
    TestBundle shop = shop("static int made; { if (made++ > 0) throw new Error(); }");
    LoadedBundle first = use(shop, "staging", "1234");

    assertThat(use(shop, "staging", "1234").classLoader()).isNotSameAs(first.classLoader());
    assertThat(isOpen(first)).isFalse();
  }

  @Test
  void keepsNoSecurityProvider() throws Exception {
    TestBundle shop = shop("Object own = new java.security.Provider(\"Own\", \"1\", \"\") {};");

    assertThat(isOpen(use(shop, "staging", "1234"))).isFalse();
  }

  private static boolean isOpen(LoadedBundle test) {
    return test.classLoader().getResource("Shop.class") != null;
  }

  private LoadedBundle use(TestBundle test, String host, String pin) throws Exception {
    return tests.use(
        test,
        Map.of("host", host),
        _ -> Optional.of(pin),
        () -> false,
        (loaded, given) -> {
          assertThat(given.secret("pin").reveal()).isEqualTo(pin);
          return loaded;
        });
  }

  private <T> T use(TestBundle test, BiFunction<LoadedBundle, Parameters, T> function) {
    try {
      return tests.use(test, Map.of(), _ -> Optional.empty(), () -> false, function);
    } catch (TestNotFoundException e) {
      throw new AssertionError(e);
    }
  }

  private TestBundle shop(String members) throws Exception {
    String source = Compiled.test("public class Shop implements LoadTest", members);
    Path classes = Compiled.folder(folder, Map.of("Shop.java", source));
    Path jar = new Jar().with("", classes).write(folder.resolve(classes.getFileName() + ".jar"));
    return TestFiles.of(List.of(jar), Optional.empty()).find("shop");
  }
}
