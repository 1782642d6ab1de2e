package io.orcastrike.cli.process;

import io.orcastrike.api.InvalidPlanException;
import io.orcastrike.api.ParameterException;
import io.orcastrike.api.internal.ErrorMessage;
import io.orcastrike.core.internal.folder.FolderInUseException;
import io.orcastrike.core.internal.folder.ForeignFileException;
import io.orcastrike.core.internal.load.PairRefusedException;
import io.orcastrike.core.internal.load.PlanPart;
import io.orcastrike.core.internal.testcode.TestCodeRunner;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.Commands;
import io.orcastrike.spi.TestNotFoundException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.util.Arrays;
import java.util.Optional;

/** Explains what is wrong with a test, and where in its code. */
public final class TestErrorExplainer {
  private TestErrorExplainer() {}

  /** Says what was not found. */
  public static CliException of(TestNotFoundException thrown) {
    String hint = thrown.setting().map(each -> "%n  option: %s".formatted(option(each))).orElse("");
    return new CliException(Verdict.USAGE, thrown.getMessage() + hint, thrown);
  }

  private static String option(TestNotFoundException.Setting setting) {
    return switch (setting) {
      case SNAPSHOTS -> "--snapshots";
      case REPOSITORIES -> "--repository ID=URL";
      case OFFLINE -> "omit --offline";
      case LOCAL_REPOSITORY -> "--local-repository DIR";
    };
  }

  /** Explains why a test did not start. Rethrows what neither author nor user caused. */
  public static CliException of(String test, Throwable thrown) {
    String check = "orca check " + Commands.quote(test);
    return switch (thrown) {
      case TestNotFoundException e -> of(e);
      case InvalidPlanException e ->
          problem(e, test, "errors in plan()", "fix them, then " + check);
      case PairRefusedException e ->
          problem(e, "--against", "a run that cannot be a pair", "leave out one of the two");
      case PlanPart.UnknownNameException e ->
          problem(e, "--only", "a typo, or a scenario whose weight is 0", check);
      case ParameterException e when e.missing().isPresent() ->
          problem(
              e,
              "the parameters of " + test,
              "it has no default, and was left out or misspelled",
              "--param " + Commands.quote(e.missing().orElseThrow() + "=VALUE"));
      case ParameterException e when e.missingSecret().isPresent() ->
          problem(
              e,
              "the secrets of " + test,
              "the test reads it, and it is not set here",
              "set it, then " + check);
      case ParameterException e ->
          problem(
              e,
              "the parameters of " + test,
              "a typo in a --param, an ORCA_ variable or the --config file",
              "orca run %s --show-config".formatted(Commands.quote(test)));
      case OutOfMemoryError e -> throw e;
      case Throwable e when place(e).isPresent() ->
          problem(
              "the test threw an exception before the run started: " + TestCodeRunner.reason(e),
              text(place(e).orElseThrow()),
              "an error in the test",
              "-v for the full stack trace",
              e);
      case IllegalArgumentException e ->
          problem(
              e, test, "an error in the test or in the files it reads", "fix it, then " + check);
      case UncheckedIOException e -> ofFolder(e);
      case RuntimeException e -> throw e;
      case Error e -> throw e;
      default -> throw new IllegalStateException(thrown);
    };
  }

  /** Explains why a run cannot use its folder. */
  public static CliException ofFolder(UncheckedIOException thrown) {
    String reason =
        thrown.getCause() instanceof AccessDeniedException denied
            ? denied.getFile() + ": permission denied"
            : String.valueOf(thrown.getMessage());
    return problem(
        "cannot write the run's files: " + reason,
        "the --out folder (orca-out by default)",
        switch (thrown.getCause()) {
          case FolderInUseException _ -> "two runs were given the same folder";
          case ForeignFileException _ ->
              "the file is yours, another tool's or damaged, so Orca neither moves nor replaces it";
          case null, default ->
              "the folder is in use, is a file or is not writable, or the disk is full";
        },
        "--out or ORCA_OUT with another folder",
        thrown);
  }

  private static CliException problem(Throwable thrown, String where, String cause, String remedy) {
    return problem(String.valueOf(thrown.getMessage()), where, cause, remedy, thrown);
  }

  private static CliException problem(
      String what, String where, String cause, String remedy, Throwable thrown) {
    return new CliException(Verdict.USAGE, ErrorMessage.of(what, where, cause, remedy), thrown);
  }

  /** Returns where in the author's code something was thrown. */
  static Optional<StackTraceElement> place(Throwable thrown) {
    return place(thrown.getStackTrace());
  }

  /** Returns the author's innermost frame. */
  static Optional<StackTraceElement> place(StackTraceElement[] frames) {
    return Arrays.stream(frames).filter(f -> "test".equals(f.getClassLoaderName())).findFirst();
  }

  static String text(StackTraceElement frame) {
    return "%s:%s, %s.%s"
        .formatted(
            frame.getFileName(),
            frame.getLineNumber(),
            frame.getClassName(),
            frame.getMethodName());
  }
}
