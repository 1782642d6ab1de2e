package io.orcastrike.result.internal.wording;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.api.internal.LeakNames;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.result.Answer.Line;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorGroup.Variant;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Load;
import io.orcastrike.result.ProbeResult;
import io.orcastrike.result.RunReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Says why the thresholds of a run failed. */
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
    // A run without a verdict does not say "not known": the service may not have been slow at all.
    List<Line> found = symptoms.trust().isUsable() ? ofSlowness() : knownSlowness();
    List<Line> slowness = symptoms.isSlow() ? found : outages();
    boolean isSlowFirst =
        Remedies.causes(report).stream().limit(1).anyMatch(CauseWording::isOutage)
            || breaches.worst().filter(it -> it.hasFailed(Breach.Topic.SPEED)).isPresent();
    return Stream.of(isSlowFirst ? slowness : errors, isSlowFirst ? errors : slowness)
        .flatMap(List::stream)
        .toList();
  }

  /** Unlike other findings, an outage also explains requests that failed at once. */
  private List<Line> outages() {
    return Remedies.causes(report).stream()
        .filter(it -> isOutage(it) && !breaches.failed().isEmpty())
        .flatMap(CauseWording::withEvidence)
        .map(Line::sentence)
        .toList();
  }

  private static boolean isOutage(Finding finding) {
    return finding.kind() == Finding.Kind.DATABASE_OUTAGE;
  }

  /** Like {@link #lines}, for the trial that failed at a load. */
  public List<Line> linesAt(Load load) {
    if (breaches.failed().isEmpty() && Symptoms.onlyLostUsers(report)) {
      return List.of(); // the trial's reason says why they left
    }
    if (ofErrors().isEmpty() && (!symptoms.isSlow() || knownSlowness().isEmpty())) {
      String reason = symptoms.isSlow() ? ": " + whyUnknown() : "";
      return symptoms.blamesTest()
          ? List.of()
          : List.of(Line.sentence("why %s failed is not known%s".formatted(load, reason)));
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
    symptoms.errors().forEach(error -> lines.addAll(withResponse(error)));
    missingResources().ifPresent(error -> lines.add(Line.text(describe(error))));
    leak().ifPresent(error -> lines.add(Line.text(describe(error))));
    return lines;
  }

  private List<Line> withResponse(ErrorGroup error) {
    FailingSeconds seconds = symptoms.failingSeconds(error);
    Optional<Variant> commonest = seconds.commonest(error);
    String response = commonest.map(Variant::response).orElse(error.response());
    Line failed = Line.text(describe(error));
    if (response.isBlank()) {
      return List.of(failed);
    }
    boolean standsOut =
        error.variants().size() > 1
            && commonest.filter(it -> it.minCount() > 1 && seconds.has(it)).isPresent();
    return List.of(
        failed,
        Line.text(
            standsOut
                ? "The commonest response %s was:".formatted(seconds.text())
                : "One response was:"),
        Line.quote(TextClipper.text(body(response, error.key()), MAX_QUOTE)));
  }

  /** Returns the commonest leak, also of the warm-up, unless the other errors include one. */
  private Optional<ErrorGroup> leak() {
    Predicate<ErrorGroup> isLeak = error -> error.key().type().equals(LeakNames.ERROR_TYPE);
    return breaches.failed().stream().map(Breach::result).anyMatch(ThresholdResults::isOfLeaks)
            && symptoms.errors().stream().noneMatch(isLeak)
        ? report.errors().stream().filter(isLeak).findFirst()
        : Optional.empty();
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
        .measured()
        .filter(each -> isMentioned && Failures.isOfResources(each))
        .findFirst();
  }

  private String describe(ErrorGroup error) {
    ErrorKey key = error.key();
    Optional<String> commonest =
        symptoms.failingSeconds(error).commonest(error).map(Variant::message);
    String message =
        TextClipper.text(commonest.filter(it -> !it.isEmpty()).orElse(error.message()), MAX_QUOTE);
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
  private static String body(String response, ErrorKey key) {
    String[] parts = response.strip().split("\\R", key.status() == 0 ? 1 : 2);
    return parts[parts.length - 1].strip().replaceAll("\\s+", " ");
  }

  private static String at(String place) {
    return place.isEmpty() ? "" : " at " + place;
  }

  public List<Line> ofSlowness() {
    List<Line> known = knownSlowness();
    if (!known.isEmpty() || symptoms.isLimitedByClient() || symptoms.isOfOneDrone()) {
      return known;
    }
    boolean isAboutMore = symptoms.hasErrors() || breaches.anyFailed(Breach.Topic.DATA);
    String slow =
        symptoms.slowRequests().findFirst().map(FaultWording::quote).orElse("the service");
    String lead = isAboutMore ? "why " + slow + " was slow is not known" : "not known";
    return List.of(Line.sentence(lead + ": " + whyUnknown()));
  }

  private List<Line> knownSlowness() {
    List<ReportedFault> own = symptoms.warnings(Symptoms::explainsSlowness);
    if (!own.isEmpty()) {
      return List.of(Line.sentence(own.getFirst().text()));
    }
    Optional<Duration> lookup = symptoms.slowLookup().map(SlowLookup::length);
    if (lookup.isPresent()) {
      return List.of(
          Line.sentence(
              "the first requests waited up to %s for a DNS lookup"
                  .formatted(Formats.time(lookup.get()))));
    }
    List<Finding> causes = Remedies.causes(report);
    return Stream.concat(
            causes.stream().limit(1).flatMap(CauseWording::withEvidence),
            causes.stream().skip(1).limit(1).map(each -> "also, " + each.culprit()))
        .map(Line::sentence)
        .toList();
  }

  private static Stream<String> withEvidence(Finding finding) {
    if (Remedies.isSmallPlace(finding)) {
      return Stream.of("not certain: " + finding.culprit());
    }
    return finding.evidence().size() == 1
        ? Stream.of(finding.culprit() + ", " + finding.evidence().getFirst())
        : Stream.concat(
            Stream.of(finding.culprit()),
            finding.evidence().stream().limit(1).map("Evidence: "::concat));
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
