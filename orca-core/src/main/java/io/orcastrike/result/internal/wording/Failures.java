package io.orcastrike.result.internal.wording;

import io.orcastrike.api.internal.BuiltInCounters;
import io.orcastrike.api.internal.ClientLimitTimeoutException;
import io.orcastrike.api.internal.UserLeftException;
import io.orcastrike.api.internal.WaitTimeoutException;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What the failed requests of a run have in common. */
public record Failures(RunReport report) {
  /** Ends the name of the phase in which a page loads its resources. */
  private static final String RESOURCES_PHASE = " > resources";

  private static final Set<String> UNREACHABLE =
      Set.of(
          ConnectException.class.getName(),
          NoRouteToHostException.class.getName(),
          UnknownHostException.class.getName());

  /** A service hardly gives up waiting any sooner. */
  private static final long LATE_MICROS = 250_000;

  static boolean couldNotConnect(ErrorGroup error) {
    return UNREACHABLE.contains(error.key().type());
  }

  /** Tells whether a page's resources failed to load. */
  static boolean isOfResources(ErrorGroup error) {
    return error.key().step().endsWith(RESOURCES_PHASE);
  }

  static boolean isOfResources(Fault fault) {
    return fault instanceof Fault.CheckFailed it
        && it.check().equals(BuiltInCounters.RESOURCES_CHECK);
  }

  /**
   * Tells whether one iteration without load is likely to show an error again. Timeouts come with
   * load, but a test may wait or poll by mistake for something that never happens.
   */
  boolean isRepeatable(ErrorGroup error) {
    if (mostlyTimedOut(requestOf(error)) || isGatewayTimeout(error)) {
      return (mayBeLostMessage(error) || isGroup(error.key().step())) && !everSucceeded(error);
    }
    return error.key().status() / 100 == 4 || isInTest(error) || !everSucceeded(error);
  }

  /**
   * Tells whether the service's log may explain an error. It does not for the test's own errors, a
   * limit of its client, or a request that always got a 4xx.
   */
  boolean mayBeLogged(ErrorGroup error) {
    boolean isAlwaysRejected = error.key().status() / 100 == 4 && !everSucceeded(error);
    return !isInTest(error) && !isClientLimit(error) && !isAlwaysRejected;
  }

  /** Tells whether the test threw an error between requests, with all connections intact. */
  boolean isInTest(ErrorGroup error) {
    return (error.key().step().isEmpty() || isGroup(error.key().step()))
        && error.key().status() == 0
        && !mostlyTimedOut(requestOf(error))
        && !couldNotConnect(error)
        && lostNoConnection();
  }

  static boolean isGatewayTimeout(ErrorGroup error) {
    return error.key().status() == 504;
  }

  boolean everSucceeded(ErrorGroup error) {
    return requestOf(error).succeeded() + requestOf(error, report.warmUp()).succeeded() > 0;
  }

  private boolean lostNoConnection() {
    return Stream.concat(
            report.connections().stream(),
            report.disruptions().stream().flatMap(each -> each.excusedConnections().stream()))
        .allMatch(each -> each.lost() == 0);
  }

  /** Tells whether the test made a user leave. */
  static boolean isDeparture(ErrorGroup error) {
    return error.key().type().equals(UserLeftException.class.getName());
  }

  /**
   * Tells whether nothing succeeded, and every error was a failure to connect or made a user leave.
   */
  boolean wasUnreachable() {
    return neverSucceeded()
        && report.errors().stream().anyMatch(Failures::couldNotConnect)
        && report.errors().stream().allMatch(error -> couldNotConnect(error) || isDeparture(error));
  }

  /** Tells whether iterations or groups failed, but no request did. */
  boolean wereBetweenRequests() {
    return failedOnlyBetweenRequests(report.measured());
  }

  /**
   * Tells whether a breach is about errors that the test could have caused as well as the service.
   * A named request that failed, or a lost connection, points to the service.
   */
  boolean blameNeither(Breach breach) {
    Fault fault = breach.fault().orElse(null);
    return breach.hasFailed(Breach.Topic.ERRORS)
        && (fault instanceof Fault.IterationsFailed
            || (fault instanceof Fault.StepFailed it && isGroup(it.place().step())))
        && breach.judged().requests().stream().allMatch(each -> each.failed() == 0)
        && lostNoConnection();
  }

  boolean isGroup(String step) {
    return report.measured().step(step).kind() == Stats.Kind.GROUP;
  }

  /** Returns the errors that occurred neither only in the warm-up nor only in excused periods. */
  public Stream<ErrorGroup> measured() {
    FailingSeconds seconds = FailingSeconds.all(report);
    return afterWarmUp().filter(each -> seconds.excused().isEmpty() || seconds.judges(each));
  }

  /** Returns the errors that occurred in excused periods, if only in part. */
  public Stream<ErrorGroup> excused() {
    List<FailingSeconds> periods = report.disruptions().stream().map(FailingSeconds::of).toList();
    return afterWarmUp().filter(error -> periods.stream().anyMatch(it -> it.count(error) > 0));
  }

  private Stream<ErrorGroup> afterWarmUp() {
    long start = Period.loadStart(report).toSeconds();
    return report.errors().stream().filter(each -> each.lastAt().toSeconds() >= start);
  }

  Stream<ErrorGroup> departures() {
    return report.errors().stream().filter(Failures::isDeparture);
  }

  /**
   * Returns when the first request began that ended with one of some errors, from the start of some
   * seconds on. The result may be a little early.
   */
  Optional<Duration> began(Stream<ErrorGroup> errors, FailingSeconds seconds) {
    return errors
        .flatMap(error -> seconds.first(error).map(ended -> began(error, ended)).stream())
        .min(Duration::compareTo);
  }

  private Duration began(ErrorGroup error, Duration ended) {
    long longest = requestOf(error).failureTimesMicros().max().orElse(0);
    return Collections.max(List.of(ended.minus(longest, ChronoUnit.MICROS), Duration.ZERO));
  }

  /** Returns the errors of the steps that some faults are about, the most frequent first. */
  Stream<ErrorGroup> behind(List<Fault> faults) {
    boolean judgesExcused =
        ThresholdResults.breaches(report)
            .anyMatch(it -> Breach.isRecovery(it) || it.during().isPresent());
    return (judgesExcused ? afterWarmUp() : measured()).filter(error -> isBehind(error, faults));
  }

  static boolean isBehind(ErrorGroup error, List<Fault> faults) {
    return faults.stream().anyMatch(it -> isOf(error.key(), it));
  }

  private static boolean isOf(ErrorKey error, Fault fault) {
    Fault.Place place =
        switch (fault) {
          case Fault.StepFailed it -> it.place();
          case Fault.IterationsFailed it -> it.place();
          case Fault.Hang it -> it.place();
          default -> null;
        };
    return place != null
        && error.scenario().equals(place.scenario())
        && error.step().equals(place.step());
  }

  boolean neverSucceeded() {
    return report.measured().succeeded() + report.warmUp().succeeded() == 0;
  }

  /**
   * Returns the requests that timed out at a limit of the test's own client. There are none if
   * there was any other timeout, since a service that hangs makes a client reach its limits.
   */
  List<String> timedOutInClient() {
    List<ErrorGroup> errors = report.errors().stream().filter(Failures::isClientLimit).toList();
    long timeouts = report.measured().timeouts() + report.warmUp().timeouts();
    return errors.stream().mapToLong(ErrorGroup::count).sum() < timeouts
        ? List.of()
        : errors.stream().map(each -> each.key().step()).toList();
  }

  static boolean isClientLimit(ErrorGroup error) {
    return error.key().type().equals(ClientLimitTimeoutException.class.getName());
  }

  /**
   * Tells whether most failures of an error's request came after a wait, as when a pool times out
   * inside the service. They must have taken three times as long as its best tenth of successes,
   * since it may be slow by design.
   */
  boolean cameLate(ErrorGroup error) {
    Stats request = requestOf(error);
    long best = request.timesMicros().percentile(10).orElse(0);
    return request.failureTimesMicros().percentile(50).orElse(0) >= Math.max(LATE_MICROS, 3 * best);
  }

  /**
   * Tells whether an error is a wait's timeout, and nothing shows that the message was late rather
   * than lost. Behind a backlog, some messages take over half the timeout. If messages stop for
   * good, a listener may be stuck.
   */
  boolean mayBeLostMessage(ErrorGroup error) {
    Stats wait = requestOf(error);
    return error.key().type().equals(WaitTimeoutException.class.getName())
        && 2 * wait.timesMicros().max().orElse(0) < wait.failureTimesMicros().max().orElse(0)
        && Stream.concat(
                report.faults().stream(),
                report.thresholds().stream().flatMap(each -> each.faults().stream()))
            .noneMatch(
                each -> each instanceof Fault.Hang it && it.place().step().equals(wait.name()));
  }

  Stats requestOf(ErrorGroup error) {
    return requestOf(error, report.measured());
  }

  private static Stats requestOf(ErrorGroup error, Stats run) {
    Stats scenario = run.scenario(error.key().scenario());
    return error.key().step().isEmpty() ? scenario : scenario.step(error.key().step());
  }

  static boolean mostlyTimedOut(Stats requests) {
    return 2 * requests.timeouts() > requests.failed();
  }

  /**
   * Tells whether a run or a scenario has failures, but none of them is a request's. In a scenario
   * without steps, each iteration is a request.
   */
  public static boolean failedOnlyBetweenRequests(Stats within) {
    return within.failed() > 0
        && within.requests().stream().allMatch(each -> each.failed() == 0)
        && scenarios(within)
            .filter(each -> each.failed() > 0)
            .noneMatch(each -> each.requests().isEmpty());
  }

  private static Stream<Stats> scenarios(Stats within) {
    return within.kind() == Stats.Kind.SCENARIO
        ? Stream.of(within)
        : within.children().stream().flatMap(Failures::scenarios);
  }
}
