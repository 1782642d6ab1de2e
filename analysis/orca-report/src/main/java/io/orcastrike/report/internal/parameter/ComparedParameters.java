package io.orcastrike.report.internal.parameter;

import io.orcastrike.api.internal.ParameterNames;
import io.orcastrike.api.internal.SecretNames;
import io.orcastrike.result.RunInfo;
import java.util.Map;
import java.util.Set;

/** The parameters that count when a baseline or a comparison decides whether runs are alike. */
public final class ComparedParameters {
  private ComparedParameters() {}

  /** Returns them by their normalized names, without ignored ones, secrets and random ports. */
  public static Map<String, String> of(RunInfo run, Set<String> ignored) {
    Map<String, String> given = RandomPorts.removeFrom(run);
    given.entrySet().removeIf(each -> SecretNames.isSecret(each.getKey(), each.getValue()));
    ParameterNames.remove(given, ignored);
    return ParameterNames.normalized(given);
  }
}
