package io.orcastrike.junit;

import io.orcastrike.core.internal.loader.MinimumVersion;
import io.orcastrike.core.internal.settings.TestEnvironment;
import io.orcastrike.result.RunReport;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Runs {@link OrcaTest} methods and injects {@link OrcaRunner} parameters. If an assertion fails
 * after a run, its message points to the report.
 *
 * <p>Settings are configuration parameters of JUnit, given as {@code -Dorca.smoke=true}, as the
 * variable {@code ORCA_SMOKE}, or in {@code junit-platform.properties}, in this order of
 * precedence. Defaults are listed last:
 *
 * <ul>
 *   <li>{@code orca.smoke}: whether runs are short and small; false
 *   <li>{@code orca.smoke.scale}: the load factor of a smoke run; 0.1
 *   <li>{@code orca.smoke.duration}: its maximum duration; 10s
 *   <li>{@code orca.smoke.failures}: the share of requests and iterations that may fail; 0
 *   <li>{@code orca.maxLag}: the lag up to which times are taken as measured; 0ms
 *   <li>{@code orca.out}: the folder of all reports; target/orca
 *   <li>{@code orca.baseline}, {@code orca.baselineReadOnly}, {@code orca.baselineAccept}, {@code
 *       orca.baselineIgnore}, {@code orca.minChange} and {@code orca.minDifference}: as in the
 *       Maven plugin; no baseline
 *   <li>{@code orca.param.NAME}: a parameter of every load test, overriding the test's value; as a
 *       system property, or in the variable {@code ORCA_PARAM_NAME} as on the command line
 *   <li>{@code orca.against.NAME}: likewise, a parameter that selects the old build, and makes
 *       every run a {@linkplain OrcaRunner#runAgainst pair}
 * </ul>
 *
 * <p>Orca warns of a setting that it does not apply, such as {@code orca.scale}.
 *
 * <p>Secrets come from the environment as on the command line, from {@code ORCA_SECRET_<NAME>} or
 * the file that {@code ORCA_SECRET_<NAME>_FILE} names, or else from {@code ORCA_SECRETS_FOLDER}.
 * This is the one place outside of the command line that reads the environment, because JUnit
 * offers no way to pass it in.
 *
 * <p>Safe for use by many threads.
 */
public final class OrcaExtension
    implements ParameterResolver,
        InvocationInterceptor,
        TestExecutionExceptionHandler,
        AfterTestExecutionCallback {
  private static final Namespace NAMESPACE = Namespace.create(OrcaExtension.class);
  private static final String BYPASSED =
      "@OrcaTest ran no load, because another JUnit extension took over the method, as @QuarkusTest"
          + " does. Use @Test and @ExtendWith(OrcaExtension.class) instead, give the method a"
          + " parameter OrcaRunner orca, and call orca.run(Orca.test(…))";

  /** How far the load test of an {@link OrcaTest} has come. */
  private enum Progress {
    NOT_STARTED,
    STARTED,
    PASSED
  }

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
    Optional<OrcaTest> asked = asked(context);
    if (asked.isEmpty()) {
      invocation.proceed();
      return;
    }
    invocation.skip();
    context.getStore(NAMESPACE).put(Progress.class, Progress.STARTED);
    OrcaRunner runner = runner(context);
    RunReport report = runner.run(OrcaTestReader.of(asked.get(), System.getenv()));
    context.getStore(NAMESPACE).put(Progress.class, Progress.PASSED);
    verify(runner, report, called);
  }

  /** Explains the failure of a method that was called without its run, or links to the reports. */
  @Override
  public void handleTestExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    // JUnit resolves parameters before it calls any interceptor, so no extension is to blame then.
    if (isAt(Progress.NOT_STARTED, context) && !(failure instanceof ParameterResolutionException)) {
      throw new AssertionError(BYPASSED, failure);
    }
    OrcaRunner runner = context.getStore(NAMESPACE).get(OrcaRunner.class, OrcaRunner.class);
    throw runner != null && failure instanceof AssertionError error
        ? runner.withPlaces(error)
        : failure;
  }

  /**
   * Fails an {@link OrcaTest} that is about to pass although its load test did not. Other
   * extensions can skip an interceptor and suppress what it throws, but not this callback.
   */
  @Override
  public void afterTestExecution(ExtensionContext context) {
    if (context.getExecutionException().isPresent()) {
      return;
    }
    if (isAt(Progress.NOT_STARTED, context)) {
      throw new AssertionError(BYPASSED);
    }
    if (isAt(Progress.STARTED, context)) {
      throw new AssertionError(
          "the load test of @OrcaTest did not pass, and another JUnit extension suppressed the"
              + " failure");
    }
  }

  /** Tells whether the test is an {@link OrcaTest} that has come exactly this far. */
  private static boolean isAt(Progress progress, ExtensionContext context) {
    Progress reached = context.getStore(NAMESPACE).get(Progress.class, Progress.class);
    return asked(context).isPresent()
        && progress == Objects.requireNonNullElse(reached, Progress.NOT_STARTED);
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
        .getOrComputeIfAbsent(OrcaRunner.class, _ -> newRunner(context), OrcaRunner.class);
  }

  private static OrcaRunner newRunner(ExtensionContext context) {
    TestEnvironment environment = new TestEnvironment(System.getenv());
    ExtensionSettings read = ExtensionSettings.of(context::getConfigurationParameter, environment);
    ExtensionSettings settings =
        asked(context).map(OrcaTest::smoke).orElse(false) ? read.withSmoke() : read;
    ExtensionContext.Store shared = context.getRoot().getStore(NAMESPACE);
    for (String warning : settings.warnings()) {
      if (shared.get(warning) == null) { // once for all tests
        shared.put(warning, true);
        OrcaRunner.warn(warning);
      }
    }
    ReportFolders folders =
        shared.getOrComputeIfAbsent(
            ReportFolders.class, _ -> new ReportFolders(), ReportFolders.class);
    Turns turns = shared.getOrComputeIfAbsent(Turns.class, _ -> new Turns(), Turns.class);
    return new OrcaRunner(settings, environment, folders, turns, context);
  }

  private static Optional<OrcaTest> asked(ExtensionContext context) {
    return AnnotationSupport.findAnnotation(context.getElement(), OrcaTest.class);
  }
}
