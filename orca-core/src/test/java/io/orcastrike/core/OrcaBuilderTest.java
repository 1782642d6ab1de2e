package io.orcastrike.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OrcaBuilderTest {
  private final Orca.Builder builder =
      Orca.test(
          _ -> {
            throw new AssertionError("no run starts");
          },
          "shop");

  @Test
  void copyHasTheSettingsAndChangesByItself() {
    builder
        .drones(2, 5)
        .parameter("port", 80)
        .tag("build", "7")
        .seed(1)
        .scale(2)
        .pauseScale(0)
        .only("pay")
        .note("first")
        .maxLag(Duration.ofSeconds(1))
        .maxDuration(Duration.ofMinutes(1))
        .results(_ -> Path.of("out"));

    Orca.Builder copy = builder.copy();

    assertThat(copy).usingRecursiveComparison().isEqualTo(builder);
    copy.parameter("host", "other");
    assertThat(builder.parameters).containsOnlyKeys("port");
  }

  /** Null is no field's default, so a field that the copy forgets differs from the original. */
  @Test
  void copyForgetsNoField() throws IllegalAccessException {
    for (Field field : Orca.Builder.class.getDeclaredFields()) {
      if (Modifier.isStatic(field.getModifiers())) {
        continue;
      }
      field.setAccessible(true);
      if (!Modifier.isFinal(field.getModifiers())) {
        field.set(builder, field.getType().isPrimitive() ? 42 : null);
      } else if (field.get(builder) instanceof Map<?, ?> map) {
        map.put(null, null);
      } else if (field.get(builder) instanceof Collection<?> collection) {
        collection.add(null);
      }

      assertThat(field.get(builder.copy())).as(field.getName()).isEqualTo(field.get(builder));
    }
  }

  @Test
  void asksTheSourcesOfSecretsInOrder() {
    builder
        .secrets(name -> Optional.of(name).filter("a"::equals))
        .secrets(_ -> Optional.of("second"));

    assertThat(builder.secrets.apply("a")).contains("a");
    assertThat(builder.secrets.apply("b")).contains("second");
  }

  @Test
  void rejectsAMaximumOfDronesBelowTheMinimum() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> builder.drones(3, 2))
        .withMessage("maximum of drones must be between 3 and 1,000, was 2");
  }
}
