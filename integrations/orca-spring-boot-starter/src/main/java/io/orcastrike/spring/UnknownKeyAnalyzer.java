package io.orcastrike.spring;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.annotation.Order;

/**
 * Reports a misspelled key under {@code orca}. Spring's own report has its value, which may be a
 * password.
 */
@Order(0)
final class UnknownKeyAnalyzer
    extends AbstractFailureAnalyzer<UnboundConfigurationPropertiesException> {
  @Override
  protected @Nullable FailureAnalysis analyze(
      Throwable failure, UnboundConfigurationPropertiesException cause) {
    return cause.getUnboundProperties().stream()
            .anyMatch(it -> it.getName().toString().startsWith("orca."))
        ? new FailureAnalysis(cause.getMessage(), "Correct or remove these properties.", cause)
        : null;
  }
}
