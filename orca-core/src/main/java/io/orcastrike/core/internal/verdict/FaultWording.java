package io.orcastrike.core.internal.verdict;

import static io.orcastrike.api.internal.Formats.count;
import static io.orcastrike.api.internal.Formats.percent;
import static io.orcastrike.api.internal.Formats.plural;
import static io.orcastrike.api.internal.Formats.time;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.load.Grace;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.Shortage;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Notice;
import io.orcastrike.result.Notice.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * Puts faults into words. It decides nothing, and no rule reads what it writes.
 *
 * @param run tells which names are ambiguous, and which advice fits the plan
 */
public record FaultWording(Measurements run) {
  static final String TOO_BUSY = "the machine that generated the load was too busy";
  private static final String REMEDY =
      "give Orca more free CPU or more machines, or reduce the load";
  private static final int MAX_NAMED = 5;

  private static final String NO_STEPS = "scenario \"%s\" recorded no step";
  private static final String ADD_STEPS = "send a request, or wrap the work in step(...)";

  static final Notice NOT_EXCUSED =
      Notice.of(Kind.TARGET, "Orca itself had problems, but they do not explain the errors");

  /** What happened, and what to do about it. */
  private record Words(Kind kind, String text, Optional<String> advice) {
    Words advising(String given) {
      return new Words(kind, text, Optional.of(given));
    }

    Notice notice(List<Fault> faults) {
      return new Notice(kind, "", text, "", advice, faults);
    }
  }

  /** Returns the notice of a fault. */
  public Notice notice(Fault fault) {
    return sentence(fault).notice(List.of(fault));
  }

  String text(Fault fault) {
    return sentence(fault).text();
  }

  /** Describes faults that have the same cause. */
  String text(List<Fault> alike) {
    String first = text(alike.getFirst());
    if (alike.size() == 1 || alike.getFirst().kind() == Fault.Kind.TOO_SLOW) {
      return first;
    }
    Fault second = alike.get(1);
    String more = alike.size() > 2 ? " and %s more".formatted(alike.size() - 2) : "";
    return switch (second.kind()) {
      case STEP_FAILED, ITERATIONS_FAILED, CONNECTIONS_LOST ->
          "%s; so did %s (%s)%s".formatted(first, place(second), counts(second), more);
      default -> list(alike.stream().map(this::text).toList(), "; ", MAX_NAMED);
    };
  }

  private Words sentence(Fault fault) {
    String workload = "workload " + quote(fault.workload().orElse(""));
    String counts = counts(fault);
    long count = fault.count().orElse(0);
    String share = percent(fault.share().orElse(0));
    Duration time = fault.time().orElse(Duration.ZERO);
    long since = fault.since().orElse(Duration.ZERO).toSeconds();
    String subject = fault.subject().orElse("");
    String drone = run.drones().size() == 1 ? "Orca" : subject;
    return switch (fault.kind()) {
      case STEP_FAILED ->
          say(
              Kind.TARGET,
              fault.step().isEmpty() ? "%2$s requests of %1$s failed" : "%s failed %s times%s",
              place(fault),
              counts,
              cause(fault));
      case ITERATIONS_FAILED ->
          say(
              Kind.TARGET,
              "%s%s failed %s times%s",
              place(fault),
              subject.isEmpty() ? "" : " (" + subject + ")",
              counts,
              cause(fault));
      case CHECK_FAILED ->
          say(
              Kind.TARGET,
              "check \"%s\"%s failed %s times",
              subject,
              run.measured().children().size() > 1
                  ? " of " + quote(fault.scenario().orElse(""))
                  : "",
              counts);
      case RARE_CHECKS_FAILED ->
          say(
                  Kind.TEST,
                  "%,d checks, such as \"%s\", never passed, but each ran too rarely to fail the"
                      + " run",
                  count,
                  subject)
              .advising("keep ids out of names, as in get(\"/items/{id}\", id)");
      case TOO_SLOW -> say(Kind.TARGET, "responses were too slow");
      case SLOWDOWN ->
          say(
              Kind.TARGET,
              "%s became slower from %s on: its mean time rose from %s to %s",
              place(fault),
              Formats.clock(since),
              time(fault.earlierTime().orElseThrow()),
              time(time));
      case STALL ->
          say(
                  Kind.TARGET,
                  "%s stalled: nothing finished from %s to %s, while %s waited for a response",
                  workload,
                  Formats.clock(since),
                  Formats.clock(since + time.toSeconds()),
                  place(fault))
              .advising(
                  "a stall can delay too few requests to move a percentile of the whole run. To"
                      + " make it fail the run, add a limit on time with .over(ofSeconds(10))");
      case CONNECTIONS_LOST ->
          say(Kind.TARGET, "%s lost %s connections%s", place(fault), counts, cause(fault));
      case CONNECTIONS_ENDED ->
          say(
                  Kind.TARGET,
                  "the target ended %s %s connections that the test was holding",
                  counts,
                  subject)
              .advising("a normal end is not a loss, so check the service's log and its timeouts");
      case REQUESTS_RETRIED ->
          say(
                  Kind.TARGET,
                  "%s HTTP requests were retried because the target refused them or closed the"
                      + " connection without an answer",
                  counts)
              .advising("retries are not errors, so check the service's log");
      case DUPLICATE_REPLIES ->
          say(Kind.TARGET, "%,d duplicate %s arrived", count, count == 1 ? "reply" : "replies")
              .advising(
                  "duplicates are not errors, so check whether the target handled a request twice");
      case ITERATIONS_INTERRUPTED -> interrupted(fault);
      case ARRIVALS_DROPPED -> dropped(fault);
      case PACE_MISSED ->
          say(
                  Kind.LOAD,
                  "%s reached only %s of its pace (%s iterations), because iterations took longer"
                      + " than the pacing of %s",
                  workload,
                  percent((double) count / fault.total().orElseThrow()),
                  counts,
                  Formats.duration(time))
              .advising("add users and lengthen the pacing");
      case ROWS_USED_UP ->
          say(
                  Kind.LOAD,
                  "the users of %s on %s used up their drone's share of the rows and stopped, while"
                      + " other drones had rows left",
                  workload,
                  list(fault.names(), ", ", MAX_NAMED))
              .advising("add rows to the feeder");
      case FEW_USERS_FAILED ->
          say(
                  Kind.TEST,
                  "%,d of the %,d users of %s had %,d of its %,d errors (user %s)",
                  fault.names().size(),
                  schedule(fault).users(),
                  workload,
                  count,
                  fault.total().orElseThrow(),
                  list(fault.names(), ", user ", MAX_NAMED))
              .advising("check those users' data, such as passwords");
      case POOL_WAIT ->
          say(
                  Kind.TEST,
                  "%s of the time was spent waiting for one of Orca's own connections",
                  share)
              .advising("unless the target stalled, raise sharedConnections or connectionsPerUser");
      case SCENARIO_NOT_RUN ->
          say(Kind.TEST, "%s of %s never ran%s", place(fault), workload, afterWarmUp(fault))
              .advising("raise its weight or the load");
      case NO_STEPS -> say(Kind.TEST, NO_STEPS, fault.scenario().orElse("")).advising(ADD_STEPS);
      case TOO_MANY_NAMES ->
          say(
                  Kind.TEST,
                  "there were more than 200 step names, so the rest are grouped under \"(other)\"")
              .advising("keep ids and other changing values out of the names");
      case NOTHING_MEASURED ->
          say(Kind.TEST, "nothing was measured: no request began and ended after the warm-up");
      case THRESHOLDS_UNDECIDED -> say(Kind.DRONE, TOO_BUSY).advising(REMEDY);
      case DRONES_LATE ->
          tooBusy(
              "%s iterations never started%s"
                  .formatted(
                      counts,
                      run.drones().size() == 1
                          ? ""
                          : ", %s of them on %s"
                              .formatted(count(fault.part().orElseThrow()), subject)));
      case DRONE_FROZEN ->
          tooBusy("%s stood still for %s, or %s of the time".formatted(drone, time(time), share));
      case USERS_DELAYED ->
          tooBusy(
              "the users of %s lost up to %s of their time waiting for it"
                  .formatted(workload, share));
      case TIMES_INFLATED ->
          say(
                  Kind.DRONE,
                  "the machine that generated the load was busy, so the p95 of \"%s\" (%s) may be"
                      + " up to %s too high",
                  fault.scenario().orElse(""),
                  time(run.measured().scenario(fault.scenario().orElse("")).p95().orElseThrow()),
                  time(time))
              .advising("for exact times, give Orca more free CPU");
      case CPU_LIMITED ->
          say(
                  Kind.DRONE,
                  "%s used up to %s of its container's CPU limit of %s",
                  drone,
                  share,
                  Formats.exact(
                      run.drones()
                          .get(run.names().indexOf(subject))
                          .worst()
                          .cpuLimit()
                          .orElse(Double.NaN)))
              .advising("raise the container's CPU limit");
      case TARGET_MACHINE_BUSY ->
          say(Kind.PROBE, "other programs used %s of the CPU of the target's machine", share);
      case TARGET_PAUSED_BY_DUMPS ->
          say(Kind.PROBE, "Orca's thread dumps paused the target for %s of the time", share);
      case DRONE_SHORTAGE -> {
        Shortage shortage = Shortage.valueOf(fault.names().getFirst());
        yield say(
                Kind.DRONE,
                "%s %s %s",
                subject,
                shortage.description(),
                count == 1 ? "once" : plural(count, "time"))
            .advising(shortage.remedy());
      }
      case STARTED_EARLY ->
          say(
              Kind.DRONE,
              "%s started %s early because it received a load change too late",
              subject,
              plural(count, "iteration"));
      case ONE_DRONE_FAILED ->
          say(Kind.DRONE, "%s failed iterations ran on %s", counts, subject)
              .advising("check that drone's network and configuration");
      case DRONES_LOST -> lostDrones(fault);
      case WORKLOAD_NOT_STARTED ->
          say(Kind.RUN, "%s did not start within the run's maximum duration", workload);
      case OUT_OF_TIME ->
          say(
                  Kind.RUN,
                  "only %s iterations of %s started within its maximum duration",
                  counts,
                  workload)
              .advising("raise maxDuration(...), or add users");
      case ITERATIONS_ENDLESS ->
          say(
              Kind.TEST,
              "%s of %s did not stop when interrupted",
              plural(count, "iteration"),
              workload);
      case DATA_MISSING -> say(Kind.RUN, "data from a drone is missing");
      case UNBALANCED ->
          say(Kind.RUN, "the counts do not balance").advising("see the totals in result.json");
      case OTHER -> throw new IllegalArgumentException("unknown fault: " + fault);
    };
  }

  /** Says that a scenario recorded no step. */
  public static String noSteps(String scenario) {
    return NO_STEPS.formatted(scenario) + "; " + ADD_STEPS;
  }

  private Words interrupted(Fault fault) {
    Schedule workload = schedule(fault);
    boolean isBounded =
        workload.hasArrivals()
            && workload.profile().bounds().grace().isEmpty()
            && workload.grace().period() < Grace.JOURNEY;
    String advice =
        (isBounded ? "raise the maximum duration, or set" : "raise")
            + " grace(...) to let them finish";
    String scenario = fault.scenario().orElse("");
    boolean loops =
        run.whole().unfinished().stream()
            .anyMatch(each -> each.scenario().equals(scenario) && each.looping() > 0);
    if (run.whole().connections().stream().anyMatch(each -> each.scenario().equals(scenario))) {
      advice =
          "call hold() on a socket or stream to stay connected until the load ends, or " + advice;
    } else if (!workload.hasArrivals() && !loops) {
      advice += ", or let a loop end with while (it.isActive())";
    }
    return say(
            Kind.TEST,
            "%s %s of %s were cut off%s",
            counts(fault),
            workload.hasArrivals() ? "arrivals" : "iterations",
            place(fault),
            loops ? " in the middle of a lap" : ", so their later steps were not tested")
        .advising(advice);
  }

  private static Words lostDrones(Fault fault) {
    long interrupted = fault.count().orElseThrow();
    long undelivered = fault.total().orElseThrow() - interrupted;
    StringJoiner ended = new StringJoiner(" and ", ", which ended with ", "").setEmptyValue("");
    if (interrupted > 0) {
      ended.add(plural(interrupted, "iteration") + " interrupted");
    }
    if (undelivered > 0) {
      ended.add(plural(undelivered, "iteration") + " undelivered");
    }
    String rest =
        fault.subject().isEmpty() ? "" : "; what happened after the last report is unknown";
    return say(
        Kind.RUN,
        "the run continued without %s%s%s",
        list(fault.names(), ", ", MAX_NAMED),
        ended,
        rest);
  }

  private Words dropped(Fault fault) {
    long atLimit = fault.part().orElseThrow();
    long late = fault.count().orElseThrow() - atLimit;
    String full = "because too many earlier ones were still running";
    String why =
        late == 0
            ? full
            : "%s %s and %s because Orca was late".formatted(count(atLimit), full, count(late));
    Words words =
        say(
            Kind.LOAD,
            "%s arrivals of workload \"%s\"%s were not started, %s",
            counts(fault),
            fault.workload().orElseThrow(),
            afterWarmUp(fault),
            why);
    if (atLimit == 0) {
      return words;
    }
    return !schedule(fault).hasDefaultLimit()
        ? words.advising("if the response times are acceptable, raise maxInFlight(...)")
        : words.advising(
            "set maxInFlight(...) or add drones, to go beyond a drone's default limit of %s arrivals in flight, or %s with those that pause"
                .formatted(
                    count(Schedule.DEFAULT_LIMIT), count(Schedule.DEFAULT_LIMIT_WITH_PAUSES)));
  }

  /** Names a step, with its scenario if another has a step of that name. */
  private String place(Fault fault) {
    if (fault.step().isEmpty()) {
      return fault.scenario().map(name -> "scenario " + quote(name)).orElse("the run");
    }
    String step = fault.step().get();
    long scenarios =
        run.measured().children().stream().filter(each -> each.step(step).count() > 0).count();
    return scenarios <= 1 || fault.scenario().isEmpty()
        ? quote(step)
        : "step \"%s\" of \"%s\"".formatted(step, fault.scenario().orElse(""));
  }

  private static String cause(Fault fault) {
    if (fault.status().isEmpty() && fault.cause().isEmpty()) {
      return "";
    }
    String often =
        fault.causeCount().isEmpty()
            ? ", for example"
            : ", %s of them".formatted(count(fault.causeCount().getAsLong()));
    String cause =
        fault.status().isPresent()
            ? " with status " + fault.status().getAsInt()
            : ": " + fault.cause().orElseThrow();
    return fault.causeCount().equals(fault.count())
        ? cause
        : often + (fault.status().isPresent() ? "" : " with") + cause;
  }

  private String afterWarmUp(Fault fault) {
    return run.whole()
                .count(
                    key ->
                        key.warmUp()
                            && (key.isRequest() || key.isIteration())
                            && key.workload().equals(fault.workload().orElseThrow()))
            > 0
        ? " after the warm-up"
        : "";
  }

  private Schedule schedule(Fault fault) {
    return run.plan().schedule(fault.workload().orElseThrow());
  }

  private static String counts(Fault fault) {
    return count(fault.count().orElse(0)) + " of " + count(fault.total().orElse(0));
  }

  private static Words tooBusy(String effect) {
    return say(Kind.DRONE, "%s: %s", TOO_BUSY, effect).advising(REMEDY);
  }

  @SuppressWarnings("AnnotateFormatMethod") // that annotation would be a dependency
  private static Words say(Kind kind, String format, Object... arguments) {
    return new Words(kind, String.format(Locale.ROOT, format, arguments), Optional.empty());
  }

  static String quote(String name) {
    return '"' + name + '"';
  }

  static String list(List<String> items, String separator, int max) {
    return items.size() <= max
        ? String.join(separator, items)
        : "%s and %s more"
            .formatted(String.join(separator, items.subList(0, max)), count(items.size() - max));
  }
}
