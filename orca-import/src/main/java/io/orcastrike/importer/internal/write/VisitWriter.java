package io.orcastrike.importer.internal.write;

import static io.orcastrike.importer.internal.code.Expression.number;
import static java.util.stream.Collectors.joining;

import io.orcastrike.importer.internal.code.Escaping;
import io.orcastrike.importer.internal.code.Expression;
import io.orcastrike.importer.internal.code.Expression.Local;
import io.orcastrike.importer.internal.code.Printer;
import io.orcastrike.importer.internal.code.Symbol;
import io.orcastrike.importer.internal.correlate.CallValues;
import io.orcastrike.importer.internal.correlate.Correlator;
import io.orcastrike.importer.internal.correlate.Names;
import io.orcastrike.importer.internal.correlate.Variables;
import io.orcastrike.importer.internal.read.Exchange;
import io.orcastrike.importer.internal.read.Visit;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the statements that repeat a visit.
 *
 * <p>Used by one thread, once.
 */
final class VisitWriter {
  private static final long MIN_PAUSE_MILLIS = 500;

  /** A call, with the values that it sends. */
  private record Step(Exchange exchange, Expression call, CallValues values) {}

  private final Variables variables;
  private final List<Step> steps = new ArrayList<>();

  /**
   * Works out all calls before any is printed, since a later one adds variables to earlier ones.
   */
  VisitWriter(Visit visit, RequestHeaders headers, Variables variables, boolean withResources) {
    this.variables = variables;
    Correlator correlator = new Correlator(visit.exchanges(), variables);
    for (int i = 0; i < visit.exchanges().size(); i++) {
      CallValues values = correlator.valuesOf(i);
      Expression call = new CallWriter(visit, i, headers, variables, values).write(withResources);
      steps.add(new Step(visit.exchanges().get(i), call, values));
    }
  }

  /** Returns the statements, after comments that list the differences from the recording. */
  String print(Printer printer, List<String> differences) {
    StringBuilder lines = new StringBuilder();
    if (!variables.guesses().isEmpty()) {
      lines.append("user.forgetCookies(); // each visit starts as the recorded one did\n");
    }
    differences.forEach(each -> lines.append(Escaping.lineComments(each)));
    long ended = steps.getFirst().exchange().startedAt();
    for (int i = 0; i < steps.size(); i++) {
      Step step = steps.get(i);
      variables.declarationsBefore(i).forEach(each -> lines.append(declaration(each, printer)));
      long pause = step.exchange().startedAt() - ended;
      ended = Math.max(ended, step.exchange().endedAt());
      if (pause >= MIN_PAUSE_MILLIS) {
        Expression time = Symbol.OF_SECONDS.with(number(Math.round(pause / 1e3)));
        lines.append(printer.print(Symbol.IT.invoke("pause", time))).append(";\n");
      }
      lines.append(marks(Mark.NOT_FOUND, step.values().notFound(), step.exchange()));
      lines.append(marks(Mark.AMBIGUOUS, step.values().ambiguous(), step.exchange()));
      if (variables.keepsResponse(i)) {
        lines.append("Response ").append(printer.print(variables.response(i))).append(" = ");
      }
      lines.append(printer.print(step.call())).append(";\n");
    }
    return lines.toString();
  }

  private String declaration(Variables.Declaration declaration, Printer printer) {
    Local variable = declaration.variable();
    String mark =
        variables.guesses().contains(variable) ? Mark.GUESSED.comment(printer.print(variable)) : "";
    return mark + printer.declaration(declaration.type(), variable, declaration.value()) + ";\n";
  }

  private static String marks(Mark mark, List<String> values, Exchange request) {
    return values.stream()
        .map(value -> mark.comment(value + " " + Names.request(request)))
        .collect(joining());
  }
}
