package io.orcastrike.core.internal.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TestLifecycleTest {
  @Test
  void findsNoSetUpOrTearDownInATestWithOnlyAPlan() {
    LoadTest test = _ -> Plan.named("plain").build();

    assertThat(TestLifecycle.hasSetUpOrTearDown(test.getClass())).isFalse();
  }

  @Test
  void findsEitherMethodEvenIfInherited() {
    assertThat(TestLifecycle.hasSetUpOrTearDown(InheritsSetUp.class)).isTrue();
    assertThat(TestLifecycle.hasSetUpOrTearDown(TearsDown.class)).isTrue();
  }

  interface SetsUp extends LoadTest {
    @Override
    default Map<String, String> setUp(Parameters parameters) {
      return Map.of();
    }
  }

  abstract static class InheritsSetUp implements SetsUp {}

  abstract static class TearsDown implements LoadTest {
    @Override
    public void tearDown(Parameters parameters, Map<String, String> values) {}
  }
}
