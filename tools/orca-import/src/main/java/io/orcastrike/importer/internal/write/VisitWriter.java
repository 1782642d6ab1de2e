package io.orcastrike.importer.internal.write;

import static io.orcastrike.importer.internal.code.Expression.number;
import static io.orcastrike.importer.internal.code.Expression.text;
import static java.util.stream.Collectors.joining;

import io.orcastrike.importer.internal.code.Escaping;
import io.orcastrike.importer.internal.code.Expression;
import io.orcastrike.importer.internal.code.Expression.Lambda;
import io.orcastrike.importer.internal.code.Expression.Local;
import io.orcastrike.importer.internal.code.Expression.Wrap;
import io.orcastrike.importer.internal.code.Expression.Wrapped;
import io.orcastrike.importer.internal.code.MethodSize;
import io.orcastrike.importer.internal.code.Printer;
import io.orcastrike.importer.internal.code.Symbol;
import io.orcastrike.importer.internal.correlate.CallValues;
import io.orcastrike.importer.internal.correlate.Correlator;
import io.orcastrike.importer.internal.correlate.Names;
import io.orcastrike.importer.internal.correlate.Variables;
import io.orcastrike.importer.internal.correlate.Variables.Declaration;
import io.orcastrike.importer.internal.read.Exchange;
import io.orcastrike.importer.internal.read.Visit;
import io.orcastrike.importer.internal.write.Batches.Batch;
import io.orcastrike.importer.internal.write.Batches.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes the statements that repeat a visit.
 *
 * <p>Used by one thread, once.
 */
final class VisitWriter {
  private static final int MAX_NOUN_LENGTH = 40;

  private final Variables variables;
  private final Actions actions;
  private final Batches batches;

  /**
   * Works out all calls before any is printed, since a later one adds variables to earlier ones.
   *
   * @throws IllegalArgumentException if they do not fit into a method
   */
  VisitWriter(Visit visit, RequestHeaders headers, Variables variables, boolean withResources) {
    this.variables = variables;
    MethodSize.requireRoom(visit.exchanges().size());
    this.actions = new Actions(visit);
    this.batches = new Batches(visit, variables);
    Correlator correlator = new Correlator(visit, variables);
    MethodSize size = new MethodSize();
    for (int i = 0; i < visit.exchanges().size(); i++) {
      Exchange exchange = visit.exchanges().get(i);
      CallValues values = correlator.valuesOf(i);
      CallWriter writer = new CallWriter(visit, i, headers, variables, values, actions);
      Expression call = writer.write(withResources);
      size.add(call);
      batches.add(new Step(i, exchange, call, marks(exchange, writer, values)));
    }
    batches.all().forEach(each -> each.pause().ifPresent(size::add));
    for (int i = 0; i < visit.exchanges().size(); i++) {
      variables.declarationsBefore(i).forEach(each -> size.add(each.value()));
      variables.declarationsAfter(i).forEach(each -> size.add(each.value()));
    }
  }

  /** Describes how the order of the calls differs from the recording. */
  List<String> differences() {
    return batches.differences();
  }

  /** Returns the statements, after comments that list the differences from the recording. */
  String print(Printer printer, List<String> differences) {
    StringBuilder lines = new StringBuilder();
    if (!variables.guesses().isEmpty()) {
      lines.append("user.forgetCookies(); // each visit starts as the recorded one did\n");
    }
    differences.forEach(each -> lines.append(Escaping.lineComments(each)));

    for (Batch batch : batches.all()) {
      List<Step> steps = batch.steps();
      batch.pause().ifPresent(pause -> lines.append(printer.print(pause)).append(";\n"));
      steps.forEach(
          step -> lines.append(declarations(variables.declarationsBefore(step.index()), printer)));
      steps.forEach(step -> lines.append(step.marks()));
      lines.append(steps.size() == 1 ? alone(steps.getFirst(), printer) : together(steps, printer));
      steps.forEach(
          step -> lines.append(declarations(variables.declarationsAfter(step.index()), printer)));
    }
    return lines.toString();
  }

  private String alone(Step step, Printer printer) {
    String start =
        variables.keepsResponse(step.index())
            ? "Response %s = ".formatted(printer.print(variables.response(step.index())))
            : "";
    return start + printer.print(step.call()) + ";\n";
  }

  private String together(List<Step> steps, Printer printer) {
    Expression name = text(name(steps));
    Expression[] calls =
        steps.stream()
            .map(step -> new Wrapped(new Lambda(List.of(), step.call()), Wrap.ALWAYS))
            .toArray(Expression[]::new);
    Local responses = new Local("responses");
    List<Declaration> kept = new ArrayList<>();
    for (int i = 0; i < steps.size(); i++) {
      int call = steps.get(i).index();
      if (variables.keepsResponse(call)) {
        kept.add(
            new Declaration(
                Symbol.RESPONSE_TYPE,
                variables.response(call),
                responses.invoke("get", number(i))));
      }
    }
    if (kept.isEmpty()) {
      Expression[] arguments =
          Stream.concat(Stream.of(name), Stream.of(calls)).toArray(Expression[]::new);
      return printer.print(Symbol.IT.invoke("inParallel", arguments)) + ";\n";
    }
    Expression all = Symbol.IT.invoke("inParallel", name, Symbol.LIST.invoke("of", calls));
    kept.addFirst(new Declaration(Symbol.RESPONSE_LIST, responses, all));
    return declarations(kept, printer);
  }

  /** Names a batch after its first call, as in "cart calls". */
  private String name(List<Step> steps) {
    Exchange first = steps.getFirst().exchange();
    String noun = Names.noun(first.uri().getPath());
    boolean isTelling = noun.length() > 1 && noun.length() <= MAX_NOUN_LENGTH;
    return actions.claim((isTelling ? noun : "parallel") + " calls", first);
  }

  private String declarations(List<Declaration> declarations, Printer printer) {
    StringBuilder lines = new StringBuilder();
    for (Declaration each : declarations) {
      Local variable = each.variable();
      if (variables.guesses().contains(variable)) {
        lines.append(Mark.GUESSED.comment(printer.print(variable)));
      } else if (variables.ownIds().contains(variable)) {
        lines.append(Mark.MADE_UP.comment(printer.print(variable)));
      }
      lines.append(printer.declaration(each.type(), variable, each.value())).append(";\n");
    }
    return lines.toString();
  }

  private static String marks(Exchange request, CallWriter writer, CallValues values) {
    return writer.unchecked().map(Mark.UNCHECKED::comment).orElse("")
        + writer.missing().map(Mark.MISSING::comment).orElse("")
        + marks(Mark.NOT_FOUND, values.notFound(), request)
        + marks(Mark.AMBIGUOUS, values.ambiguous(), request)
        + marks(Mark.SEEN, values.seen(), request)
        + marks(Mark.GUESSED, values.guessed(), request);
  }

  private static String marks(Mark mark, List<String> values, Exchange request) {
    return values.stream()
        .map(value -> mark.comment(value + " " + Names.request(request)))
        .collect(joining());
  }
}
