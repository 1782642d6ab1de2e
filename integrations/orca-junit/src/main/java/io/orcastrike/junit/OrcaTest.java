package io.orcastrike.junit;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.LoadTest;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Marks a JUnit test that runs a load test and fails unless it passes. The method may be empty, or
 * take the report as a parameter and assert on figures that the plan has no thresholds for.
 *
 * <pre>{@code
 * class ShopLoadTest {
 *   @OrcaTest(ShopTest.class)
 *   void paysQuickly(RunReport report) {
 *     assertThat(report).step("pay").p99().isLessThan(ofMillis(250));
 *   }
 * }
 * }</pre>
 *
 * <p>The load runs after all {@code @BeforeEach} methods, within the time that a {@code @Timeout}
 * allows. The report is written into a folder of its own, {@code
 * target/orca/<class>/<method>/report.html}, and its location is published. If JUnit runs tests in
 * parallel, load tests take turns.
 *
 * <p>{@code -Dorca.smoke=true} turns every test into a short, small smoke run, which checks only
 * that the load test works. It fails when requests or iterations do, or when the load does not
 * begin or end as it should. It does not check figures, which mean little at a tenth of the load:
 * only the thresholds on writes and leaks apply, and the method is not called.
 *
 * <p>If another extension takes over the method, as {@code @QuarkusTest} does, no load runs and the
 * test fails. Use an {@link OrcaRunner} there.
 *
 * <p>Settings are those of {@link OrcaExtension}.
 */
@Documented
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Test
@ExtendWith(OrcaExtension.class)
@ResourceLock("io.orcastrike.junit.OrcaTest") // waits before a @Timeout begins, unlike OrcaRunner
public @interface OrcaTest {

  /** Returns the load test, which has a constructor without parameters. */
  Class<? extends LoadTest> value();

  /** Returns how many drones the load is divided among, all in this process. */
  int drones() default 1;

  /** Returns parameters of the load test, each as {@code "rate=20"}. */
  String[] parameters() default {};

  /**
   * Returns URLs of the target's Prometheus pages, to scrape during the run. Credentials come from
   * the environment as on the command line. If a port is known only at run time, or for further
   * settings, give an {@link OrcaRunner} a run with a {@link io.orcastrike.probes.PrometheusProbe}.
   */
  @Experimental
  String[] metrics() default {};

  /**
   * Returns the target's JVMs to watch with Flight Recorder, each as its URL on this machine, the
   * {@code HOST:PORT} of JMX or a process id. Credentials come from the environment as on the
   * command line. If they are known only at run time, give an {@link OrcaRunner} a run with a
   * {@link io.orcastrike.probes.JvmProbe}.
   */
  @Experimental
  String[] jvm() default {};

  /**
   * Returns the packages of the application's own code in those JVMs, to distinguish it from
   * libraries.
   */
  @Experimental
  String[] jvmPackages() default {};

  /** Returns whether to take thread dumps of those JVMs, each of which pauses them briefly. */
  @Experimental
  boolean jvmSampling() default true;

  /**
   * Returns JDBC URLs of the target's PostgreSQL databases, whose statements are read during the
   * run. The driver must be on the class path. Credentials come from the environment as on the
   * command line. If a port is known only at run time, give an {@link OrcaRunner} a run with a
   * {@link io.orcastrike.probes.PostgresProbe}.
   */
  @Experimental
  String[] database() default {};

  /** Returns the factor applied to every workload. A smoke run uses its own scale. */
  double scale() default 1;

  /** Returns the factor applied to every pause, 0 to 100. */
  double pauseScale() default 1;

  /** Returns the names of the workloads and scenarios to run; all by default. */
  @Experimental
  String[] only() default {};

  /** Returns whether to force a smoke run, regardless of external settings. */
  boolean smoke() default false;
}
