package io.orcastrike.junit;

import io.orcastrike.core.internal.bundle.TestEnvironment;
import io.orcastrike.core.internal.loader.MinimumVersion;
import io.orcastrike.result.RunReport;
import java.lang.reflect.Method;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Runs {@link OrcaTest} methods and injects {@link OrcaRunner} parameters. If an assertion fails
 * after a run, its message points to the report.
 *
 * <p>Settings are configuration parameters of JUnit, given as {@code -Dorca.smoke=true} or in
 * {@code junit-platform.properties}; the command line takes precedence. Defaults are listed last:
 *
 * <ul>
 *   <li>{@code orca.smoke}: whether runs are short and small; false
 *   <li>{@code orca.smoke.scale}: the load factor of a smoke run; 0.1
 *   <li>{@code orca.smoke.duration}: its maximum duration; 10s
 *   <li>{@code orca.smoke.failures}: the share of iterations that may fail; 0
 *   <li>{@code orca.max-lag}: the lag up to which times are taken as measured; 0ms
 *   <li>{@code orca.reports}: the folder of all reports; target/orca
 *   <li>{@code orca.baseline}, {@code orca.baselineReadOnly}, {@code orca.baselineAccept}, {@code
 *       orca.baselineIgnore}, {@code orca.minChange} and {@code orca.minDifference}: as in the
 *       Maven plugin, or in variables such as {@code ORCA_BASELINE_READ_ONLY}; no baseline
 *   <li>{@code orca.param.NAME}: a parameter of every load test, overriding the test's value; as a
 *       system property, or in the variable {@code ORCA_PARAM_NAME} as on the command line
 * </ul>
 *
 * <p>Secrets come from the environment as on the command line, from {@code ORCA_SECRET_<NAME>} or
 * the file that {@code ORCA_SECRET_<NAME>_FILE} names, or else from {@code ORCA_SECRETS_FOLDER}.
 * This is the one place outside of the command line that reads the environment, because JUnit
 * offers no way to pass it in.
 *
 * <p>Safe for use by many threads.
 */
public final class OrcaExtension implements ParameterResolver, InvocationInterceptor {
  private static final Namespace NAMESPACE = Namespace.create(OrcaExtension.class);

  /** Called by JUnit. */
  public OrcaExtension() {
    MinimumVersion.JUNIT.require();
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    Class<?> type = parameter.getParameter().getType();
    return type == OrcaRunner.class
        || (type == RunReport.class
            && AnnotationSupport.isAnnotated(parameter.getDeclaringExecutable(), OrcaTest.class));
  }

  /** Resolves a report to null for now, since timeouts cover only the method's invocation. */
  @Override
  public @Nullable Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == OrcaRunner.class ? runner(context) : null;
  }

  @Override
  public void interceptTestMethod(
      Invocation<Void> invocation,
      ReflectiveInvocationContext<Method> called,
      ExtensionContext context)
      throws Throwable {
    intercept(invocation, called, context);
  }

  @Override
  public void interceptTestTemplateMethod(
      Invocation<Void> invocation,
      ReflectiveInvocationContext<Method> called,
      ExtensionContext context)
      throws Throwable {
    intercept(invocation, called, context);
  }

  private static void intercept(
      Invocation<Void> invocation,
      ReflectiveInvocationContext<Method> called,
      ExtensionContext context)
      throws Throwable {
    OrcaRunner runner = runner(context);
    Optional<OrcaTest> asked = asked(context);
    try {
      if (asked.isEmpty()) {
        invocation.proceed();
      } else {
        invocation.skip();
        verify(runner, runner.run(OrcaTestReader.of(asked.get(), System.getenv())), called);
      }
    } catch (AssertionError e) {
      throw runner.withPlaces(e);
    }
  }

  private static void verify(
      OrcaRunner runner, RunReport report, ReflectiveInvocationContext<Method> called) {
    if (!runner.isSmoke()) {
      Object[] arguments = called.getArguments().toArray();
      Class<?>[] types = called.getExecutable().getParameterTypes();
      for (int i = 0; i < types.length; i++) {
        arguments[i] = types[i] == RunReport.class ? report : arguments[i];
      }
      ReflectionSupport.invokeMethod(
          called.getExecutable(), called.getTarget().orElse(null), arguments);
    }
  }

  private static OrcaRunner runner(ExtensionContext context) {
    return context
        .getStore(NAMESPACE)
        .getOrComputeIfAbsent(OrcaRunner.class, key -> newRunner(context), OrcaRunner.class);
  }

  private static OrcaRunner newRunner(ExtensionContext context) {
    TestEnvironment environment = new TestEnvironment(System.getenv());
    ExtensionSettings settings =
        ExtensionSettings.of(context::getConfigurationParameter, environment);
    boolean smoke = asked(context).map(OrcaTest::smoke).orElse(false);
    ReportFolders folders =
        context
            .getRoot()
            .getStore(NAMESPACE)
            .getOrComputeIfAbsent(
                ReportFolders.class, key -> new ReportFolders(), ReportFolders.class);
    return new OrcaRunner(smoke ? settings.withSmoke() : settings, environment, folders, context);
  }

  private static Optional<OrcaTest> asked(ExtensionContext context) {
    return AnnotationSupport.findAnnotation(context.getElement(), OrcaTest.class);
  }
}
