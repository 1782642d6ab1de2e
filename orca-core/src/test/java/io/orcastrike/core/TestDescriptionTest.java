package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.users;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.LoadTest;
import io.orcastrike.api.ParameterException;
import io.orcastrike.api.ParameterInfo;
import io.orcastrike.api.ParameterInfo.Type;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.core.TestDescription.PlanSummary;
import io.orcastrike.core.internal.loader.TestFiles;
import io.orcastrike.core.loader.Compiled;
import io.orcastrike.core.loader.JarLoader;
import io.orcastrike.spi.TestBundle;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestDescriptionTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private record Shop(Consumer<Parameters> reads) implements LoadTest {
    @Override
    public Plan plan(Parameters parameters) {
      reads.accept(parameters);
      return Plan.named("shop")
          .load("buyers", users(parameters.integer("users", 4)).hold(MINUTE))
          .scenario("buy", _ -> {})
          .build();
    }

    @Override
    public Map<String, String> setUp(Parameters parameters) {
      throw new AssertionError("setUp was called");
    }
  }

  private static Orca.Builder reading(Consumer<Parameters> reads) {
    return Orca.test(() -> new Shop(reads));
  }

  private static ParameterInfo optional(String name, Type type, String otherwise) {
    return new ParameterInfo(name, type, false, Optional.of(otherwise));
  }

  @Test
  void hasDeclaredDefaultsAndTheLoadThatWouldRun() throws Exception {
    Orca.Builder test =
        reading(
            given -> {
              given.text("tag", "");
              given.number("rate", 12_000);
              given.duration("hold", Duration.ofHours(1));
              given.duration("long", Duration.ofMinutes(90));
              given.duration("pause", Duration.ofMillis(60_500));
              given.flag("cache", true);
            });

    TestDescription described = test.parameter("USERS", 10).scale(2).describe();

    assertThat(described.parameters())
        .containsExactly(
            optional("cache", Type.FLAG, "true"),
            optional("hold", Type.DURATION, "1h"),
            optional("long", Type.DURATION, "90m"),
            optional("pause", Type.DURATION, "60.5s"),
            optional("rate", Type.NUMBER, "12000"),
            optional("tag", Type.TEXT, ""),
            optional("users", Type.INTEGER, "4"));
    assertThat(described.missing()).isEmpty();
    assertThat(described.plan())
        .contains(new PlanSummary("shop", List.of("20 users for 1 minute"), MINUTE));
  }

  @Test
  void namesTheRequiredParameterThatStoppedThePlan() throws Exception {
    Orca.Builder test = reading(given -> given.text("token"));
    ParameterInfo token = new ParameterInfo("token", Type.TEXT, true, Optional.empty());

    assertThat(test.describe())
        .isEqualTo(
            new TestDescription(
                test.address(),
                List.of(token),
                Optional.of("token"),
                Optional.empty(),
                Optional.empty()));
    assertThat(test.parameter("token", "a").describe().parameters())
        .containsExactly(token, optional("users", Type.INTEGER, "4"));
  }

  @Test
  void parameterIsRequiredIfAnyCallHasNoDefault() throws Exception {
    Orca.Builder test =
        reading(
            given -> {
              given.text("shop", "");
              given.text("shop");
            });

    assertThat(test.describe().parameters())
        .containsExactly(new ParameterInfo("shop", Type.TEXT, true, Optional.empty()));
  }

  @Test
  @SuppressWarnings("NullAway") // most authors have no such check
  void parameterWithNullAsDefaultIsOptional() throws Exception {
    assertThat(reading(given -> given.duration("pause", null)).describe().parameters())
        .contains(new ParameterInfo("pause", Type.DURATION, false, Optional.empty()));
  }

  @Test
  void throwsForWrongValue() {
    assertThatThrownBy(reading(_ -> {}).parameter("users", "many")::describe)
        .isInstanceOf(ParameterException.class)
        .hasMessageContaining("must be an integer");
  }

  @Test
  void namesTheSecretThatStoppedThePlan() throws Exception {
    TestDescription described = reading(given -> given.secret("pin")).describe();
    assertThat(described.missingSecret()).contains("pin");
    assertThat(described.missing()).isEmpty();
    assertThat(described.plan()).isEmpty();
  }

  @Test
  void masksSecretsAndPasswords() throws Exception {
    Orca.Builder test =
        reading(
            given -> {
              String pin = given.secret("pin").reveal();
              given.integer("code-" + pin, Integer.parseInt(pin));
              given.text("db", "jdbc:postgresql://db/shop?password=hunter2");
            });

    assertThat(test.secrets(_ -> Optional.of("481516")).describe().parameters())
        .containsExactly(
            optional("code-***", Type.INTEGER, "***"),
            optional("db", Type.TEXT, "jdbc:postgresql://db/shop?password=***"),
            optional("users", Type.INTEGER, "4"));
  }

  @Test
  void interruptsPlanThatTakesTooLong() throws Exception {
    CountDownLatch interrupted = new CountDownLatch(1);
    Orca.Builder test =
        reading(
            _ -> {
              try {
                new CountDownLatch(1).await(1, TimeUnit.MINUTES);
              } catch (InterruptedException _) {
                interrupted.countDown();
              }
            });

    assertThatThrownBy(() -> TestDescriber.describe(test, Duration.ofMillis(50)))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("its constructor and plan did not return within 50 ms");
    assertThat(interrupted.await(30, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void listsTestsWithoutRunningTheirCode(@TempDir Path folder) throws Exception {
    String base =
        Compiled.test(
            "public abstract class Base implements LoadTest",
            "static int broken = 1 / \"\".length();");
    Path jar =
        Compiled.jar(
            folder,
            Map.of(
                "Base.java",
                base,
                "Pay.java",
                "public class Pay extends Base {}",
                "Browse.java",
                "public class Browse extends Base {}"));

    assertThat(Orca.tests(new JarLoader(), jar.toString()))
        .containsExactly(jar + "#Browse", jar + "#Pay");
    assertThat(Orca.tests(new JarLoader(), jar + "#Pay")).containsExactly(jar + "#Pay");
    assertThatThrownBy(() -> Orca.tests(new JarLoader(), jar + "#Nope"))
        .hasMessageContaining("class not found: Nope");

    try (TestBundle snapshot =
        TestFiles.of(List.of(jar), Optional.empty())
            .askedAs("a:b:1-SNAPSHOT")
            .find("a:b:1-20270101.100001-1")) {
      assertThat(snapshot.address()).isEqualTo("a:b:1-20270101.100001-1");
      assertThat(snapshot.tests()).containsExactly("a:b:1-SNAPSHOT#Browse", "a:b:1-SNAPSHOT#Pay");
      assertThatThrownBy(snapshot::open)
          .hasMessageContainingAll("where: a:b:1-SNAPSHOT", "try: a:b:1-SNAPSHOT#Browse");
    }
  }
}
