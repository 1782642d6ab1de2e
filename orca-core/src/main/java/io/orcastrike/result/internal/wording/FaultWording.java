package io.orcastrike.result.internal.wording;

import static io.orcastrike.api.internal.Formats.count;
import static io.orcastrike.api.internal.Formats.percent;
import static io.orcastrike.api.internal.Formats.plural;
import static io.orcastrike.api.internal.Formats.time;
import static io.orcastrike.result.internal.wording.Period.clock;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Fault.Journey;
import io.orcastrike.result.Fault.Place;
import io.orcastrike.result.ThresholdResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Puts faults into words. A piece of advice is one action, which makes sense without its text.
 *
 * @param drones how many the run had; a single one is called Orca
 */
public record FaultWording(int drones) {
  /** For the faults that name no drone. */
  public static final FaultWording ALONE = new FaultWording(1);

  static final String STAY_AWAKE = "run the test again, without suspending Orca";
  private static final String NO_IDS = "keep ids out of names, as in get(\"/items/{id}\", id)";
  private static final String MORE_CONNECTIONS =
      "if real callers have more connections, raise sharedConnections or connectionsPerUser, or"
          + " channels(...) for gRPC";
  private static final int MAX_NAMED = 5;
  private static final int MAX_IN_FIRST_LINE = 3;

  /**
   * What happened, and what to do about it.
   *
   * @param brief the start of the sentence, which is all that a first line has room for
   * @param detail its rest; may be empty
   */
  public record Words(String brief, String detail, Optional<String> advice) {
    public String text() {
      return brief + detail;
    }

    /** Returns the text, followed by any advice. */
    public String inFull() {
      return text() + advice.map("; "::concat).orElse("");
    }

    Words adding(String given) {
      return new Words(brief, given, advice);
    }

    Words advising(String given) {
      return new Words(brief, detail, Optional.of(given));
    }
  }

  /** Describes the faults of a threshold that have the same cause. */
  static String text(List<Fault> alike) {
    List<String> texts = alike.stream().map(each -> ALONE.sentence(each).text()).toList();
    if (alike.size() == 1) {
      return texts.getFirst();
    }
    return switch (alike.get(1)) {
      case Fault.StepFailed it -> soDid(texts, place(it.place()), of(it.failed(), it.total()));
      case Fault.IterationsFailed it ->
          soDid(texts, place(it.place()), of(it.failed(), it.total()));
      case Fault.ConnectionsLost it ->
          soDid(texts, scenario(it.scenario()), of(it.lost(), it.total()));
      default -> Formats.list(texts, "; ", MAX_NAMED);
    };
  }

  /** Names failed requests and checks in a first line. The table of failures has the details. */
  static String briefly(List<Fault> failures) {
    List<String> texts = new ArrayList<>();
    for (Fault each : failures) {
      Words words = ALONE.sentence(each);
      boolean hasStatus =
          each instanceof Fault.StepFailed it
              && it.cause().filter(cause -> cause.status().isPresent()).isPresent();
      texts.add(hasStatus ? words.text() : words.brief());
    }
    return Formats.list(texts, "; ", MAX_IN_FIRST_LINE);
  }

  private static String soDid(List<String> texts, String second, String counts) {
    String more = texts.size() > 2 ? " and %s more".formatted(texts.size() - 2) : "";
    return "%s; so did %s (%s)%s".formatted(texts.getFirst(), second, counts, more);
  }

  /** Words a fault. */
  public Words sentence(Fault fault) {
    return switch (fault) {
      case Fault.Stopped it -> say("%s", it.reason());
      case Fault.EndedByThreshold it -> say("threshold %s ended the run early", it.threshold());
      case Fault.EndedWithoutUsers _ -> say("the run ended early, because all users had left");
      case Fault.Mistake it ->
          say(
              "mistake in the test%s: %s",
              it.line().isEmpty() ? "" : " at " + it.line(),
              it.message().isEmpty() ? "see the errors" : it.message());
      case Fault.RunFailed it -> say("%s", it.message());
      case Fault.OutOfTime it when it.started() == 0 ->
          say("%s did not start within the run's maximum duration", workload(it.workload()));
      case Fault.OutOfTime it ->
          say(
                  "only %s iterations of %s started within its maximum duration",
                  of(it.started(), it.planned()), workload(it.workload()))
              .advising("raise maxDuration(...), or add users");
      case Fault.IterationsEndless it ->
          say(
              "%s of %s did not stop when interrupted",
              plural(it.count(), "iteration"), workload(it.workload()));
      case Fault.DataMissing _ -> say("data from a drone is missing");
      case Fault.DronesLost it -> lostDrones(it);
      case Fault.ThresholdNotPassed it ->
          say("threshold %s did not pass", it.threshold().expression());
      case Fault.DefaultExceeded(ThresholdResult it) ->
          say(
              "%s%s",
              it.faults().isEmpty() ? "" : text(ThresholdWording.leading(it.faults())) + "; ",
              new ThresholdLabels(it).breach());
      case Fault.ThresholdsOmitted it ->
          say(
              "without %s for the rest of the plan: %s",
              plural(it.thresholds().size(), "threshold"), String.join(", ", it.thresholds()));
      case Fault.NothingMeasured _ ->
          say("nothing was measured: no request began and ended after the warm-up");
      case Fault.TooManyFailures it ->
          say(
              "%s %s failed%s",
              of(it.failed(), it.total()),
              it.ofIterations() ? "iterations" : "requests",
              it.limit() > 0 ? ", limit " + percent(it.limit()) : "");
      case Fault.NothingSucceeded _ -> say("no iteration succeeded");
      case Fault.StepFailed it when it.place().step().isEmpty() ->
          say("%s requests of %s failed", of(it.failed(), it.total()), place(it.place()));
      case Fault.StepFailed it ->
          say("%s failed %s times", place(it.place()), of(it.failed(), it.total()))
              .adding(cause(it.cause(), it.failed()));
      case Fault.IterationsFailed it ->
          say("%s failed %s times", place(it.place()), of(it.failed(), it.total()))
              .adding(
                  cause(it.cause(), it.failed())
                      + (it.line().isEmpty() ? "" : " (" + it.line() + ")"));
      case Fault.CheckFailed it ->
          say("check %s failed %s times", quote(it.check()), of(it.failed(), it.total()));
      case Fault.Slowdown it ->
          say(
              "%s became slower from %s on: its mean time rose from %s to %s",
              place(it.place()), clock(it.since()), time(it.before()), time(it.after()));
      case Fault.Stall it ->
          say(
              "%s stalled for %s from %s, while %s waited for a response",
              workload(it.workload()), time(it.length()), clock(it.since()), place(it.place()));
      case Fault.UsersWaited it -> waited(it, "most users");
      case Fault.SlowInWarmUp it ->
          say(
                  "%s ran only in the warm-up, where it took up to %s (limit %s)",
                  quote(it.step()), time(it.longest()), time(it.limit()))
              .advising(
                  "to judge %s, let it run after the warm-up too".formatted(quote(it.step())));
      case Fault.Hang it when !it.isOfWorkload() ->
          say("every call of %s timed out after %s", place(it.place()), clock(it.since()));
      case Fault.Hang it ->
          say(
              "no request of %s succeeded after %s, when %s hung",
              workload(it.workload()), clock(it.since()), place(it.place()));
      case Fault.RequestsRedirected it ->
          say(
                  "%s successful calls of %s ended at %s",
                  of(it.redirected(), it.succeeded()), place(it.place()), it.path())
              .advising(
                  "add require(HttpCheck.notRedirected()) to %s or, if its redirects are intended, acceptStatus(302)"
                      .formatted(place(it.place())));
      case Fault.LoginRefused it ->
          say(
              "the login showed its form again, and %s of %s ended at %s",
              Formats.plural(it.redirected(), "call"), place(it.place()), it.path());
      case Fault.ConnectionsLost it ->
          say("%s lost %s connections", scenario(it.scenario()), of(it.lost(), it.total()))
              .adding(cause(it.cause(), it.lost()));
      case Fault.ConnectionsEnded it ->
          say(
                  "the target ended %s %s connections that the test was holding",
                  of(it.ended(), it.total()), it.protocol())
              .advising("look in the service's log for why it ended the connections");
      case Fault.RequestsRetried it ->
          say(
                  "%s HTTP requests were retried because the target refused them or closed the"
                      + " connection without an answer",
                  of(it.retried(), it.total()))
              .advising(
                  "if users pause, the service probably closed idle connections; check that its log"
                      + " has each request only once");
      case Fault.DuplicateReplies it ->
          say("%,d duplicate %s arrived", it.count(), it.count() == 1 ? "reply" : "replies")
              .advising("check whether the service handled a request twice");
      case Fault.IterationsInterrupted it -> interrupted(it);
      case Fault.ArrivalsDropped it -> dropped(it);
      case Fault.PaceMissed it ->
          say(
                  "%s reached only %s of its pace (%s iterations), because iterations took longer"
                      + " than the pacing of %s",
                  workload(it.workload()),
                  percent((double) it.started() / it.planned()),
                  of(it.started(), it.planned()),
                  Formats.duration(it.pacing()))
              .advising("add users and lengthen the pacing");
      case Fault.UsersLeft it -> usersLeft(it, 0);
      case Fault.WorkloadAbandoned it -> usersLeft(it.users(), it.remaining());
      case Fault.RowsUsedUp it ->
          say(
                  "the users of %s on %s used up their drone's share of the rows and stopped, while"
                      + " other drones had rows left",
                  workload(it.workload()), Formats.list(it.drones(), ", ", MAX_NAMED))
              .advising("add rows to the feeder");
      case Fault.PoolWait it ->
          say(
                  "%s of the time was spent waiting for one of the test's own connections; the"
                      + " service itself answered within about %s",
                  percent(it.share()), time(it.serviceTime()))
              .advising(MORE_CONNECTIONS);
      case Fault.RequestsQueued it ->
          say(
                  "%s calls of %s waited up to %s inside Orca for a free connection",
                  of(it.queued(), it.total()), place(it.place()), time(it.longest()))
              .advising(MORE_CONNECTIONS);
      case Fault.ScenarioNotRun it ->
          say(
                  "%s of %s never ran%s",
                  scenario(it.scenario()), workload(it.workload()), afterWarmUp(it.hadWarmUp()))
              .advising("raise the load, or the weight of " + scenario(it.scenario()));
      case Fault.NoSteps it ->
          say("%s recorded no step", scenario(it.scenario()))
              .advising("send a request, or wrap the work in step(...)");
      case Fault.UnknownExemption it ->
          say("a threshold exempts %s, but found no step with that name", quote(it.step()))
              .advising("correct the name in except(...), or remove it");
      case Fault.CallsNotRecorded it ->
          say(
              "not recorded, because never sent or ended after the iteration: %s; end each call"
                  + " with a method that sends it, such as post or await, wait for threads that the"
                  + " scenario starts, and use only unmeasured calls to close user state",
              it.steps().stream()
                  .map(
                      step -> step.isEmpty() ? "a call without a step name" : "step " + quote(step))
                  .collect(Collectors.joining(", ")));
      case Fault.TooManyNames it -> tooManyNames(it);
      case Fault.FailuresHidden it -> tooManyNames(it.names());
      case Fault.DronesLate it ->
          tooBusy(
              "%s iterations never started%s"
                  .formatted(
                      of(it.dropped(), it.planned()),
                      drones == 1
                          ? ""
                          : ", %s of them on %s"
                              .formatted(count(it.droppedByDrone()), it.drone())));
      case Fault.UsersDelayed it ->
          tooBusy(
              "the users of %s lost up to %s of their time to Orca's delays"
                  .formatted(workload(it.workload()), percent(it.share())));
      case Fault.DroneSuspended it ->
          say(
                  "Orca did not run for %s, as when a process is suspended or a laptop sleeps",
                  time(it.length()))
              .advising(STAY_AWAKE);
      case Fault.DroneShortage it -> shortage(it);
      case Fault.DronesTooBusy _ -> tooBusy("Orca could not keep up");
      case Fault.DroneFrozen it ->
          say("%s was over 100 ms late for %s of the time", drone(it.drone()), percent(it.share()));
      case Fault.CpuLimited it ->
          say(
                  "%s used up to %s of its container's CPU limit of %s",
                  drone(it.drone()), percent(it.share()), Formats.exact(it.processors()))
              .advising("raise the container's CPU limit");
      case Fault.ThreadsHeld it when it.hostsService() ->
          say(
              "the service runs in %s's own JVM, where its work can hold up Orca's virtual threads",
              drone(it.drone()));
      case Fault.ThreadsHeld it ->
          say(
              "the processors were only %s busy, so other code probably held %s's virtual threads",
              percent(it.busy().orElse(0)), drone(it.drone()));
      case Fault.DroneFailedAlone it ->
          say(
                  "%s failed %s times on drone %s, but %s times on the other drones",
                  place(it.place()),
                  of(it.failed(), it.total()),
                  it.drone(),
                  of(it.othersFailed(), it.othersTotal()))
              .advising(checkDrone(it));
      case Fault.DroneSlowAlone it ->
          say(
                  "%s took at least %s on drone %s, but its median on the other drones was %s",
                  place(it.place()), time(it.fastest()), it.drone(), time(it.othersMedian()))
              .advising(checkDrone(it));
      case Fault.MachineBusy it ->
          say(
              "the processors of %s's machine were %s busy",
              drone(it.drone().orElse("the busiest drone")), percent(it.share()));
      case Fault.TargetMachineBusy it ->
          say("other programs used %s of the CPU of the target's machine", percent(it.share()));
      case Fault.TargetPausedByDumps it ->
          say("Orca's thread dumps paused the target for %s of the time", percent(it.share()));
      case Fault.CauseUnknown it -> say("%s", it.reason());
      case Fault.SeveralAddresses it ->
          say("the host of %s has several IP addresses, and Orca watched only one", it.probe())
              .adding(", so the costs from there are unknown")
              .advising(
                  "if each IP address is an instance, write dns+ before the probe's address; if"
                      + " they are a load balancer for one instance, write one+");
      case Fault.Message it -> say("%s", it.text());
    };
  }

  private static String checkDrone(Fault.DroneApart fault) {
    return "check how drone %s reaches the service (its network, firewall, proxy and DNS), or run the test without that drone"
        .formatted(fault.drone());
  }

  private static Words interrupted(Fault.IterationsInterrupted fault) {
    Journey journey = fault.journey();
    String advice =
        (journey == Journey.ARRIVAL_SHORT_OF_TIME ? "raise the maximum duration, or set" : "raise")
            + " grace(...) to let the iterations finish";
    if (fault.areOverdue()) {
      advice = "find out why they took so long, or " + advice;
    } else if (fault.hasConnections()) {
      advice =
          "call hold() on a socket or stream to stay connected until the load ends, or " + advice;
    } else if (journey == Journey.USER) {
      advice += ", or let a loop end with while (it.isActive())";
    }
    return say(
            "%s %s of %s were cut off%s",
            of(fault.interrupted(), fault.total()),
            journey == Journey.USER || journey == Journey.LOOP ? "iterations" : "arrivals",
            scenario(fault.scenario()),
            journey == Journey.LOOP ? " in the middle of a lap" : " before they finished")
        .advising(advice);
  }

  static Words waited(Fault.UsersWaited fault, String users) {
    List<String> steps = fault.steps().stream().map(FaultWording::quote).toList();
    return say(
        "%s waited over %s%s from %s to %s",
        users,
        time(fault.limit()),
        steps.isEmpty() ? "" : " for " + Formats.list(steps, ", ", MAX_IN_FIRST_LINE),
        clock(fault.since()),
        clock(fault.until()));
  }

  private static Words usersLeft(Fault.UsersLeft fault, long remaining) {
    return say(
        "%s users of %s left (%s%s)%s",
        of(fault.left(), fault.total()),
        workload(fault.workload()),
        fault.left() == 1 ? "reason: " : "one reason: ",
        fault.reason(),
        remaining == 0 ? "" : ", and %s never started".formatted(plural(remaining, "iteration")));
  }

  private static Words lostDrones(Fault.DronesLost fault) {
    StringJoiner ended = new StringJoiner(" and ", ", which ended with ", "").setEmptyValue("");
    if (fault.interrupted() > 0) {
      ended.add(plural(fault.interrupted(), "iteration") + " interrupted");
    }
    if (fault.undelivered() > 0) {
      ended.add(plural(fault.undelivered(), "iteration") + " undelivered");
    }
    String rest = fault.isDataMissing() ? "; what happened after the last report is unknown" : "";
    return say(
        "the run continued without %s%s%s",
        Formats.list(fault.drones(), ", ", MAX_NAMED), ended, rest);
  }

  private static Words dropped(Fault.ArrivalsDropped fault) {
    long late = fault.dropped() - fault.atLimit();
    String full = "because too many earlier ones were still running";
    String why =
        late == 0
            ? full
            : "%s %s and %s because Orca was late"
                .formatted(count(fault.atLimit()), full, count(late));
    Words words =
        say(
                "%s arrivals of %s%s were not started",
                of(fault.dropped(), fault.planned()),
                workload(fault.workload()),
                afterWarmUp(fault.hadWarmUp()))
            .adding(", " + why);
    if (fault.atLimit() == 0) {
      return words;
    }
    return words.advising(
        fault
            .defaultLimit()
            .map(
                limit ->
                    "set maxInFlight(...) or add drones, to go beyond a drone's default limit of %s arrivals in flight, or %s with those that pause"
                        .formatted(count(limit.working()), count(limit.all())))
            .orElse("if the response times are acceptable, raise maxInFlight(...)"));
  }

  private static Words tooManyNames(Fault.TooManyNames fault) {
    List<String> names = fault.examples().stream().map(FaultWording::quote).toList();
    String text = "there were too many names to keep apart, so some are merged into \"(other)\"";
    if (!names.isEmpty()) {
      text += ", such as " + Formats.list(names, ", ", MAX_NAMED);
    }
    if (fault.failedRequests() > 0) {
      text += "; %s merged requests failed".formatted(of(fault.failedRequests(), fault.requests()));
    }
    if (fault.failedChecks() > 0) {
      text += "; %s failed".formatted(plural(fault.failedChecks(), "merged check"));
    }
    return say("%s", text).advising(NO_IDS + ", or give Orca a larger heap");
  }

  private static Words shortage(Fault.DroneShortage fault) {
    String times = fault.count() == 1 ? "once" : plural(fault.count(), "time");
    Function<String, Words> did = what -> say("%s %s %s", fault.drone(), what, times);
    return switch (fault.resource()) {
      case FILES ->
          did.apply("ran out of open files").advising("raise the limit on open files (ulimit -n)");
      case PORTS ->
          did.apply("ran out of local ports")
              .advising(
                  "keep connections open, or allow more ports (net.ipv4.ip_local_port_range)");
      case BUFFERS ->
          did.apply("ran out of memory for sockets")
              .advising("raise the system's socket memory limits, or add drones");
      case MEMORY ->
          did.apply("ran out of memory").advising("increase the heap (-Xmx), or add drones");
      case DNS ->
          did.apply("failed to resolve a host name")
              .advising(
                  "check the DNS settings of %s, since other drones can resolve the name"
                      .formatted(fault.drone()));
    };
  }

  /** Names a step, with its scenario if another has a step of that name. */
  private static String place(Place place) {
    if (place.step().isEmpty()) {
      return place.scenario().isEmpty() ? "the run" : scenario(place.scenario());
    }
    return place.isStepShared() && !place.scenario().isEmpty()
        ? "step \"%s\" of \"%s\"".formatted(place.step(), place.scenario())
        : quote(place.step());
  }

  private static String cause(Optional<Fault.Cause> known, long failures) {
    if (known.isEmpty()) {
      return "";
    }
    Fault.Cause cause = known.get();
    String what =
        cause.status().isPresent()
            ? " with status " + cause.status().getAsInt()
            : ": " + cause.message();
    if (cause.count().equals(OptionalLong.of(failures))) {
      return what;
    }
    String often =
        cause.count().isEmpty()
            ? ", for example"
            : ", %s of them".formatted(count(cause.count().getAsLong()));
    return often + (cause.status().isPresent() ? "" : " with") + what;
  }

  private String drone(String name) {
    return drones == 1 ? "Orca" : name;
  }

  private static String workload(String name) {
    return "workload " + quote(name);
  }

  private static String scenario(String name) {
    return "scenario " + quote(name);
  }

  private static String afterWarmUp(boolean hadWarmUp) {
    return hadWarmUp ? " after the warm-up" : "";
  }

  /** Returns a part of a total, such as {@code 3 of 1,200}. */
  public static String of(long part, long total) {
    return count(part) + " of " + count(total);
  }

  private static Words tooBusy(String effect) {
    return say("%s", effect).advising("give Orca more free CPU, or lower the load");
  }

  @SuppressWarnings("AnnotateFormatMethod") // that annotation would be a dependency
  private static Words say(String format, Object... arguments) {
    return new Words(String.format(Locale.ROOT, format, arguments), "", Optional.empty());
  }

  /** Returns a name in double quotes. */
  public static String quote(String name) {
    return '"' + name + '"';
  }
}
