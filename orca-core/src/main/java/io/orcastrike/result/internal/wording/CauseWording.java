package io.orcastrike.result.internal.wording;

import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.result.Answer.Line;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Load;
import io.orcastrike.result.ProbeResult;
import io.orcastrike.result.Profile;
import io.orcastrike.result.RequestLocation;
import io.orcastrike.result.RunReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says why the limits of a run failed. */
public final class CauseWording {
  private static final int MAX_QUOTE = 400;

  private final Symptoms symptoms;
  private final RunReport report;
  private final Breaches breaches;

  public CauseWording(Symptoms symptoms) {
    this.symptoms = symptoms;
    report = symptoms.report();
    breaches = symptoms.breaches();
  }

  /** Returns the causes of the errors and of the slow responses, those of the worse first. */
  public List<Line> lines() {
    List<Line> errors = ofErrors();
    List<Line> slowness =
        symptoms.isSlow() && symptoms.trust().isUsable() ? ofSlowness() : List.of();
    boolean isSlowFirst =
        breaches.worst().filter(it -> it.hasFailed(Breach.Topic.SPEED)).isPresent();
    return Stream.of(isSlowFirst ? slowness : errors, isSlowFirst ? errors : slowness)
        .flatMap(List::stream)
        .toList();
  }

  /** Like {@link #lines}, for the trial that failed at a load. */
  public List<Line> linesAt(Load load) {
    if (breaches.failed().isEmpty() && Symptoms.onlyLostUsers(report)) {
      return List.of(); // the trial's reason says why they left
    }
    if (ofErrors().isEmpty() && (!symptoms.isSlow() || knownSlowness().isEmpty())) {
      String reason = symptoms.isSlow() ? ": " + whyUnknown() : "";
      return List.of(Line.sentence("why %s failed is not known%s".formatted(load, reason)));
    }
    Line title = Line.text("Why %s failed:".formatted(load));
    return Stream.concat(Stream.of(title), lines().stream()).toList();
  }

  /** The errors come last, since a line that follows a response reads like a part of it. */
  private List<Line> ofErrors() {
    List<Line> lines = new ArrayList<>();
    symptoms
        .warnings(symptoms::explainsErrors)
        .forEach(each -> lines.add(Line.sentence(each.text())));
    for (ErrorGroup error : symptoms.errors()) {
      lines.add(Line.text(describe(error)));
      if (!error.response().isBlank()) {
        lines.add(Line.text("One response was:"));
        lines.add(Line.quote(TextClipper.text(body(error), MAX_QUOTE)));
      }
    }
    missingResources().ifPresent(error -> lines.add(Line.text(describe(error))));
    return lines;
  }

  /** Returns the commonest error of a page's resources, if the answer mentions their check. */
  private Optional<ErrorGroup> missingResources() {
    boolean isMentioned =
        breaches.failed().stream()
                .flatMap(each -> each.fault().stream())
                .anyMatch(Failures::isOfResources)
            || !symptoms.warnings(Failures::isOfResources).isEmpty();
    return symptoms
        .failures()
        .afterWarmUp()
        .filter(each -> isMentioned && Failures.isOfResources(each))
        .findFirst();
  }

  private String describe(ErrorGroup error) {
    ErrorKey key = error.key();
    String message = TextClipper.text(error.message(), MAX_QUOTE);
    if (Failures.isDeparture(error)) {
      return "In %s%s, %s".formatted(FaultWording.quote(key.scenario()), at(key.place()), message);
    }
    return key.step().isEmpty()
        ? "An iteration failed%s: %s".formatted(at(key.place()), message)
        : "%s failed%s: %s"
            .formatted(
                FaultWording.quote(key.step()),
                symptoms.failures().isGroup(key.step()) ? at(key.place()) : "",
                message);
  }

  /** Leaves out the status line, which the message repeats, unless there is nothing else. */
  private static String body(ErrorGroup error) {
    String[] parts = error.response().strip().split("\\R", error.key().status() == 0 ? 1 : 2);
    return parts[parts.length - 1].strip().replaceAll("\\s+", " ");
  }

  private static String at(String place) {
    return place.isEmpty() ? "" : " at " + place;
  }

  public List<Line> ofSlowness() {
    List<Line> known = knownSlowness();
    if (!known.isEmpty() || symptoms.isLimitedByClient()) {
      return known;
    }
    boolean isAboutMore = symptoms.hasErrors() || breaches.anyFailed(Breach.Topic.DATA);
    String slow =
        symptoms.slowRequests().findFirst().map(FaultWording::quote).orElse("the service");
    String lead = isAboutMore ? "why " + slow + " was slow is not known" : "not known";
    return Stream.concat(Stream.of(lead + ": " + whyUnknown()), busiestPlace().stream())
        .map(Line::sentence)
        .toList();
  }

  /** Returns where the most threads were, which is worth a look even if it is no finding. */
  private Optional<String> busiestPlace() {
    double delayed =
        report.requestLocations().stream().mapToDouble(RequestLocation::requests).sum();
    return report.profiles().stream()
        .flatMap(each -> each.places().stream())
        .max(Comparator.comparingDouble(Profile.CodePlace::slowThreads))
        .filter(it -> it.slowThreads() >= Math.max(1, Math.max(2 * it.fastThreads(), delayed / 4)))
        .map(
            it ->
                "the most threads (%s) were %s in %s"
                    .formatted(Math.round(it.slowThreads()), it.activity(), it.label()));
  }

  private List<Line> knownSlowness() {
    List<ReportedFault> pool = symptoms.warnings(Fault.PoolWait.class::isInstance);
    if (!pool.isEmpty()) {
      return List.of(Line.sentence(pool.getFirst().text()));
    }
    List<Finding> causes = Remedies.causes(report);
    List<Line> lines = new ArrayList<>();
    if (causes.stream().limit(1).anyMatch(Remedies::isSmallPlace)) {
      causes.forEach(each -> lines.add(Line.sentence(each.culprit())));
    } else if (!causes.isEmpty()) {
      lines.addAll(evidence(causes.getFirst()));
      causes.stream().skip(1).forEach(each -> lines.add(Line.sentence("also, " + each.culprit())));
    }
    causes.stream()
        .flatMap(each -> each.statements().stream())
        .forEach(each -> lines.add(Line.sentence(each)));
    return List.copyOf(lines);
  }

  private static List<Line> evidence(Finding finding) {
    String evidence = String.join("; ", finding.evidence());
    return switch (finding.evidence().size()) {
      case 0 -> List.of(Line.sentence(finding.culprit()));
      case 1 -> List.of(Line.sentence(finding.culprit() + ", " + evidence));
      default -> List.of(Line.sentence(finding.culprit()), Line.sentence("Evidence: " + evidence));
    };
  }

  private String whyUnknown() {
    return report.faults(Fault.CauseUnknown.class).stream()
        .map(Fault.CauseUnknown::reason)
        .findFirst()
        .orElse(
            report.probes().stream().anyMatch(ProbeResult::hasData)
                ? "the probes found nothing"
                : "Orca %s not look inside the service"
                    .formatted(report.probes().isEmpty() ? "did" : "could"));
  }
}
