package io.orcastrike.junit;

import io.orcastrike.core.Orca;
import io.orcastrike.probes.JvmProbe;
import io.orcastrike.probes.PostgresProbe;
import io.orcastrike.probes.PrometheusProbe;
import io.orcastrike.result.Launch;
import java.util.Arrays;
import java.util.Map;
import org.junit.platform.commons.support.ReflectionSupport;

/** Converts an annotation into a run configuration. */
final class OrcaTestReader {
  private OrcaTestReader() {}

  /**
   * Returns the run.
   *
   * @throws IllegalArgumentException saying which part of the annotation is wrong
   */
  static Orca.Builder of(OrcaTest asked, Map<String, String> environment) {
    requireConstructor(asked.value());
    Orca.Builder run =
        Orca.test(() -> ReflectionSupport.newInstance(asked.value()))
            .launch(Launch.by(Launch.Tool.JUNIT_ANNOTATION))
            .drones(asked.drones())
            .only(asked.only())
            .scale(asked.scale())
            .pauseScale(asked.pauseScale());
    for (String parameter : asked.parameters()) {
      int equals = parameter.indexOf('=');
      if (equals < 1) {
        throw new IllegalArgumentException(
            "@OrcaTest parameter must be name=value, such as \"rate=20\", was \"%s\""
                .formatted(parameter));
      }
      run.parameter(parameter.substring(0, equals), parameter.substring(equals + 1));
    }
    String[] urls = asked.metrics();
    for (int i = 0; i < urls.length; i++) {
      run.probe(PrometheusProbe.of(urls[i]).credentials(environment, i + 1));
    }
    String[] jvms = asked.jvm();
    for (int i = 0; i < jvms.length; i++) {
      JvmProbe probe = JvmProbe.of(jvms[i]).credentials(environment, i + 1);
      probe = asked.jvmPackages().length == 0 ? probe : probe.packages(asked.jvmPackages());
      run.probe(asked.jvmSampling() ? probe : probe.withoutSampling());
    }
    String[] databases = asked.database();
    for (int i = 0; i < databases.length; i++) {
      run.probe(PostgresProbe.of(databases[i]).credentials(environment, i + 1));
    }
    return run;
  }

  private static void requireConstructor(Class<?> type) {
    if (Arrays.stream(type.getDeclaredConstructors()).noneMatch(c -> c.getParameterCount() == 0)) {
      throw new IllegalArgumentException(
          "@OrcaTest class %s has no no-argument constructor; use an OrcaRunner instead, or make the inner class static"
              .formatted(type.getName()));
    }
  }
}
