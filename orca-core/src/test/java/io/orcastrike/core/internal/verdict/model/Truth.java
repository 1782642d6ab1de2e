package io.orcastrike.core.internal.verdict.model;

import io.orcastrike.api.Stage;
import io.orcastrike.api.Users;
import io.orcastrike.core.internal.verdict.model.Design.Journey;
import io.orcastrike.core.internal.verdict.model.Design.Load;
import io.orcastrike.core.internal.verdict.model.History.Call;
import io.orcastrike.core.internal.verdict.model.History.Harm;
import io.orcastrike.core.internal.verdict.model.History.Result;
import io.orcastrike.core.internal.verdict.model.History.Type;
import io.orcastrike.core.internal.verdict.model.Limit.Figure;
import io.orcastrike.core.internal.verdict.model.Limit.Scope;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Applies docs/reference/verdict.md to a history, with none of Orca's code. Each rule is read both
 * leniently and strictly; a run on which the two differ is too close to a limit to have one right
 * verdict.
 */
final class Truth {
  /** By how much the two readings move each limit. Orca's percentiles are rounded by less. */
  private static final double MARGIN = 1.03;

  private static final int MIN_CASES = 3;
  private static final int CLEAR_CASES = 10;

  private final Design design;
  private final History history;
  private final List<Limit> limits;

  /** The outcomes of a valid run, from best to worst. */
  enum Grade {
    PASSED,
    WARNING,

    /** No pass, although the test may be to blame. */
    UNPROVEN,
    FAILED
  }

  /**
   * What the rules say about a run.
   *
   * @param broken the rules that it broke, and what follows from each
   * @param breaksALimit whether one of those is a threshold of the plan
   */
  record Ruling(Map<String, Grade> broken, boolean breaksALimit) {
    Grade grade() {
      return broken.values().stream().max(Comparator.naturalOrder()).orElse(Grade.PASSED);
    }
  }

  Truth(Design design, History history, List<Limit> limits) {
    this.design = design;
    this.history = history;
    this.limits = limits;
  }

  Ruling mild() {
    return new Reading(false).ruling();
  }

  Ruling harsh() {
    return new Reading(true).ruling();
  }

  /**
   * Tells whether a fault broke the target, whatever the rules say. It did if it clearly harmed ten
   * calls of a step, and these are 40% of its calls, or nearly all during 40% of the load; or if
   * 10% of a scenario's requests failed.
   */
  boolean isBrokenBy(Fault fault) {
    Predicate<Call> harmed =
        call -> call.failed() || call.harm() == Harm.SLOW || call.harm() == Harm.WRONG;
    List<Call> measured = calls(call -> !call.isWarmUp());
    for (List<Call> step : byName(measured)) {
      Load load = step.getFirst().trip().load();
      List<Call> struck = only(step, call -> fault.strikes(call.step(), call.begin()));
      int cases = only(struck, harmed).size();
      boolean isLong = load.overlap(fault.from(), fault.to()) >= 0.4 * load.seconds();
      if (cases >= CLEAR_CASES
          && (cases >= 0.4 * step.size() || (isLong && cases >= 0.9 * struck.size()))) {
        return true;
      }
    }
    return fault != Fault.NONE
        && by(only(measured, Call::isRequest), call -> call.trip().journey().name()).stream()
            .anyMatch(
                its -> only(its, Call::failed).size() >= Math.max(CLEAR_CASES, 0.1 * its.size()));
  }

  /** Returns the figure that a threshold judges, apart from the windows of a maximum. */
  OptionalDouble value(Limit limit) {
    return switch (limit.figure()) {
      case INTERRUPTED -> cutOff(limit.scenario());
      case DROPPED -> OptionalDouble.of(dropped(limit.load()));
      case FAILED_TIME -> OptionalDouble.of(failedTime(limit.load()));
      case THROUGHPUT -> OptionalDouble.of(throughput(limit));
      case COUNT -> OptionalDouble.of(count(limit));
      default -> parts(limit).stream().flatMapToDouble(part -> value(limit, part).stream()).max();
    };
  }

  private static OptionalDouble value(Limit limit, List<Call> calls) {
    double[] times =
        calls.stream()
            .filter(call -> call.succeeded() && call.type() != Type.UNTIMED)
            .mapToDouble(Call::took)
            .sorted()
            .toArray();
    return switch (limit.figure()) {
      case P95 -> Arrays.stream(times).skip(Math.max(0, (95 * times.length - 1) / 100)).findFirst();
      case MEAN -> Arrays.stream(times).average();
      default -> calls.stream().mapToInt(call -> call.failed() ? 1 : 0).average();
    };
  }

  /** Returns the sets of calls that a threshold judges separately. */
  private List<List<Call>> parts(Limit limit) {
    List<Call> calls = only(selected(limit), call -> !call.isWarmUp());
    return limit.scope() == Scope.EACH_REQUEST ? by(calls, Call::name) : List.of(calls);
  }

  private List<Call> selected(Limit limit) {
    return calls(call -> isRecorded(call) && limit.period().contains(call) && selects(limit, call));
  }

  private static boolean selects(Limit limit, Call call) {
    return (limit.scenario().isEmpty() || isOf(limit.scenario(), call))
        && switch (limit.scope()) {
          case REQUESTS -> call.isRequest();
          case STEP -> call.name().equals(limit.step());
          case EACH_REQUEST -> call.type() == Type.REQUEST;
          case ITERATIONS -> call.type() == Type.ITERATION;
        };
  }

  private double throughput(Limit limit) {
    List<Call> successes =
        only(
            selected(limit),
            call ->
                call.succeeded()
                    && call.end() >= call.trip().load().warmUpEnd()
                    && call.end() <= call.trip().load().end());
    double whole = successes.size() / Math.max(1.0, loadedSeconds(limit).cardinality());
    return windowCounts(limit, successes)
        .mapToDouble(count -> (double) count / limit.window())
        .reduce(whole, Math::min);
  }

  private int count(Limit limit) {
    List<Call> calls = parts(limit).getFirst();
    return windowCounts(limit, calls).min().orElse(calls.size());
  }

  /**
   * Returns the seconds of a threshold's period in which any of its workloads has measured load.
   */
  private BitSet loadedSeconds(Limit limit) {
    BitSet seconds = new BitSet();
    design.loads().stream()
        .filter(load -> load.journeys().stream().anyMatch(limit::covers))
        .forEach(load -> seconds.set((int) load.warmUpEnd(), (int) load.end()));
    seconds.clear(0, limit.from());
    return limit.until() == 0 ? seconds : seconds.get(0, limit.until());
  }

  /** Counts the calls that ended in each whole window within that time, ramps included. */
  private IntStream windowCounts(Limit limit, List<Call> calls) {
    BitSet seconds = loadedSeconds(limit);
    return seconds.stream()
        .filter(from -> limit.window() > 0 && seconds.nextClearBit(from) >= from + limit.window())
        .map(
            from ->
                only(calls, call -> call.end() >= from && call.end() < from + limit.window())
                    .size());
  }

  /**
   * Tells whether a stall surely deserves a warning: for 30% of a load, none of its requests ended,
   * while at least three of one name waited far longer than any before them.
   */
  boolean hasStalled() {
    return design.loads().stream().anyMatch(this::hasStalled);
  }

  private boolean hasStalled(Load load) {
    List<Call> requests = only(of(load), call -> call.type() == Type.REQUEST);
    // Orca sees whole seconds, and so loses up to one at each end.
    double limit = Math.max(5, 0.3 * load.seconds()) + 2;
    double lastEnd = 0;
    for (Call next : requests) { // in the order of their ends
      double from = lastEnd;
      if (load.overlap(from, next.end()) >= limit) {
        for (List<Call> calls : byName(requests)) {
          List<Call> before = only(calls, call -> call.succeeded() && call.end() <= from);
          List<Call> waiting =
              only(
                  calls,
                  call ->
                      call.end() >= next.end()
                          && load.overlap(Math.max(from, call.begin()), next.end()) >= limit);
          if (waiting.size() >= MIN_CASES
              && before.size() >= CLEAR_CASES
              && before.stream().allMatch(call -> call.took() < limit / 10)) {
            return true;
          }
        }
      }
      lastEnd = next.result() == Result.CUT_OFF ? lastEnd : next.end();
    }
    return false;
  }

  /** Returns the share of a scenario's arrivals, or of its users' time, that was cut off. */
  private OptionalDouble cutOff(String scenario) {
    double all = 0;
    double cut = 0;
    for (Call call : calls(call -> call.type() == Type.ITERATION && isOf(scenario, call))) {
      boolean hasUsers = call.trip().load().hasUsers();
      all += hasUsers ? call.end() - call.begin() : 1;
      if (call.result() == Result.CUT_OFF) {
        cut += hasUsers ? call.end() - call.lap() : 1;
      }
    }
    return all == 0 ? OptionalDouble.empty() : OptionalDouble.of(cut / all);
  }

  private long drops(Load load) {
    return history.drops().stream()
        .filter(drop -> drop.load() == load && drop.due() >= load.warmUpEnd())
        .count();
  }

  private double dropped(Load load) {
    List<Call> started =
        only(of(load), call -> call.type() == Type.ITERATION && call.begin() >= load.warmUpEnd());
    return drops(load) / Math.max(1.0, drops(load) + started.size());
  }

  private double failedTime(Load load) {
    double paused =
        history.pauses().stream()
            .filter(pause -> pause.trip().load() == load && pause.isAfterFailure())
            .mapToDouble(pause -> load.overlap(pause.from(), pause.to()))
            .sum();
    return (secondsOf(failures(load)) + paused) / userSeconds(load);
  }

  private List<Call> failures(Load load) {
    return only(of(load), call -> call.isRequest() && call.failed());
  }

  private static double secondsOf(List<Call> calls) {
    return calls.stream()
        .filter(call -> call.type() == Type.REQUEST)
        .mapToDouble(call -> call.trip().load().overlap(call.begin(), call.end()))
        .sum();
  }

  private static double userSeconds(Load load) {
    Users users = (Users) load.profile();
    double sum = 0;
    int second = load.start();
    double from = users.start();
    for (Stage stage : users.stages()) {
      long length = stage.duration().toSeconds();
      for (int i = 0; i < length; i++, second++) {
        double active = from + (stage.target() - from) * (i + 0.5) / length;
        sum += active * load.overlap(second, second + 1);
      }
      from = stage.target();
    }
    return sum;
  }

  /** One reading of the rules. */
  private final class Reading {
    private final boolean isHarsh;
    private final double slack;

    /** Orca sees whole seconds, and so may misplace an instant by this many. */
    private final double blur;

    private final Map<String, Grade> broken = new TreeMap<>();

    Reading(boolean isHarsh) {
      this.isHarsh = isHarsh;
      this.slack = isHarsh ? 1 / MARGIN : MARGIN;
      this.blur = isHarsh ? -2 : 2;
    }

    Ruling ruling() {
      for (Limit limit : limits) {
        boolean mayBeTest =
            value(limit).isEmpty()
                || limit.figure() == Figure.INTERRUPTED
                || limit.figure() == Figure.THROUGHPUT;
        rule(limit.toString(), breaks(limit), mayBeTest ? Grade.UNPROVEN : Grade.FAILED);
      }
      boolean breaksALimit = !broken.isEmpty();
      rule(
          "nothing measured",
          calls(call -> call.isRequest() && isCounted(call)).isEmpty(),
          Grade.UNPROVEN);
      for (Load load : design.loads()) {
        judge(load);
        load.journeys().forEach(journey -> judge(load, journey));
      }
      return new Ruling(broken, breaksALimit);
    }

    private void rule(String name, boolean isBroken) {
      rule(name, isBroken, Grade.FAILED);
    }

    private void rule(String name, boolean isBroken, Grade grade) {
      rule(name, isBroken ? grade : Grade.PASSED);
    }

    private void rule(String name, Grade grade) {
      if (grade != Grade.PASSED) {
        broken.merge(name, grade, BinaryOperator.maxBy(Comparator.naturalOrder()));
      }
    }

    private boolean breaks(Limit limit) {
      OptionalDouble value = value(limit);
      return value.isEmpty()
          || exceeds(limit, value.getAsDouble())
          || (limit.figure().isTime()
              && design.loads().stream().anyMatch(load -> keptUsersWaiting(limit, load)))
          || (limit.window() > 0
              && !limit.figure().isMinimum()
              && parts(limit).stream().anyMatch(part -> breaksAWindow(limit, part)));
    }

    private boolean exceeds(Limit limit, double value) {
      boolean allowsAll = limit.figure() == Figure.ERROR_RATE && limit.bound() == 1;
      return limit.figure().isMinimum()
          ? value < limit.bound() / slack
          : !allowsAll && value > limit.bound() * slack;
    }

    private boolean breaksAWindow(Limit limit, List<Call> calls) {
      double measured = design.loads().stream().mapToDouble(Load::warmUpEnd).min().orElseThrow();
      NavigableMap<Integer, List<Call>> bySecond = new TreeMap<>();
      calls.forEach(
          call -> bySecond.computeIfAbsent((int) call.end(), _ -> new ArrayList<>()).add(call));
      double end = history.calls().getLast().end();
      double last = (limit.until() == 0 ? end + (isHarsh ? 2 : 0) : limit.until()) - limit.window();
      for (int from = (int) Math.max(measured, limit.from()); from <= last; from++) {
        List<Call> window = new ArrayList<>();
        bySecond.subMap(from, from + limit.window()).values().forEach(window::addAll);
        Predicate<Call> isBad =
            limit.figure() == Figure.ERROR_RATE
                ? Call::failed
                : call -> call.succeeded() && exceeds(limit, call.took());
        if (only(window, isBad).size() >= MIN_CASES
            && exceeds(limit, value(limit, window).orElse(0))) {
          return true;
        }
      }
      return false;
    }

    /** A default needs three bad cases, or as many as there were iterations, if that is fewer. */
    private int minCases(List<Call> all) {
      return Math.clamp(
          only(all, call -> call.type() == Type.ITERATION && !(isHarsh && call.isWarmUp())).size(),
          1,
          MIN_CASES);
    }

    private void judge(Load load) {
      int min = minCases(of(load));
      if (!load.hasUsers()) {
        boolean isJudged = !hasLimit(Figure.DROPPED, load) && drops(load) >= min;
        rule(load.name() + " dropped", isJudged && dropped(load) > 0.01 * slack);
        return;
      }
      List<Call> failed = failures(load);
      List<Call> rest = only(failed, call -> !isLifted(call));
      if (!hasLimit(Figure.FAILED_TIME, load)
          && only(rest, call -> isHarsh || !call.isWarmUp()).size() >= min
          && failedTime(load) > 0.2 * slack) {
        // Orca estimates which of the pauses followed the failures that the plan allows.
        rule(
            load.name() + " failedTime",
            isHarsh
                || rest.size() == failed.size()
                || secondsOf(rest) > 0.2 * slack * userSeconds(load));
      }
      if (hasHung(load)) {
        // It is not clear which of the steps that the users wait for must be excused.
        Stream<List<Call>> steps = byName(only(of(load), it -> it.type() == Type.REQUEST)).stream();
        double since = lastSuccess(only(of(load), Call::isRequest));
        Predicate<List<Call>> isJudged = calls -> !mayHang(calls, since);
        rule(load.name() + " hung", isHarsh ? steps.anyMatch(isJudged) : steps.allMatch(isJudged));
      }
    }

    /** Tells whether a workload's users waited for a limit's requests in too many seconds. */
    private boolean keptUsersWaiting(Limit limit, Load load) {
      List<Call> all =
          only(
              of(load),
              call -> call.type() == Type.REQUEST && isRecorded(call) && selects(limit, call));
      boolean isOfEach = limit.scope() == Scope.EACH_REQUEST;
      return load.hasUsers()
          && Stream.concat(Stream.of(all), isOfEach ? byName(all).stream() : Stream.empty())
              .anyMatch(calls -> keptUsersWaiting(limit, load, calls));
    }

    /** Orca places the start of a request only to within half a second. */
    private boolean keptUsersWaiting(Limit limit, Load load, List<Call> calls) {
      Map<String, Double> warmSince = new HashMap<>();
      only(calls, Call::succeeded).forEach(call -> warmSince.putIfAbsent(call.name(), call.end()));
      int[] slow = new int[(int) load.end()];
      int[] fast = new int[slow.length];
      for (Call call : calls) {
        boolean isSlow =
            !call.isWarmUp() && limit.period().contains(call) && exceeds(limit, call.took());
        double begin = Math.min(call.end(), call.begin() + (isSlow ? blur : -blur) / 4);
        for (int at = (int) begin; at <= call.end() && at < slow.length; at++) {
          boolean isWarm = at + 1 > warmSince.getOrDefault(call.name(), load.end());
          (isSlow && isWarm ? slow : fast)[at]++;
        }
      }
      boolean mayBeRare =
          limit.scope() == Scope.REQUESTS
              && byName(calls).stream().anyMatch(its -> its.size() < 0.06 * calls.size());
      double sum = 0;
      double inWindow = 0;
      for (int at = (int) load.warmUpEnd(), length = 0; at <= slow.length; at++) {
        if (at < slow.length
            && slow[at] >= MIN_CASES
            && slow[at] > fast[at] * (limit.figure() == Figure.MEAN ? 3 : 1)) {
          length++;
        } else {
          double counted = Math.max(0, length - limit.bound());
          sum += counted;
          inWindow = isHarsh ? sum : Math.max(inWindow, counted);
          length = 0;
        }
      }
      double allowed = 0.05 * limit.period().overlap(load, 0, load.end());
      return (isHarsh || !mayBeRare)
          && (sum > Math.max(2, allowed) || (limit.window() > 0 && inWindow > 2));
    }

    /**
     * Tells whether, after the last success, enough requests failed and one of them waited for
     * long.
     */
    private boolean hasHung(Load load) {
      List<Call> requests = only(of(load), call -> call.type() == Type.REQUEST);
      double last = lastSuccess(requests);
      List<Call> later = only(requests, call -> call.end() > last + (isHarsh ? 0 : 1));
      if (isHarsh) {
        long users = requests.stream().map(call -> call.trip().user()).distinct().count();
        return only(later, Call::failed).size() >= Math.min(MIN_CASES, users)
            && later.stream()
                .anyMatch(call -> load.overlap(Math.max(last, call.begin()), call.end()) >= 4);
      }
      List<Call> timedOut =
          only(
              later,
              call ->
                  call.failed() && call.begin() < last + 1 && load.overlap(last, call.end()) >= 8);
      return timedOut.size() >= MIN_CASES
          && timedOut.size() == later.size()
          && only(requests, Call::succeeded).stream().allMatch(call -> call.took() < 0.5);
    }

    /** Tells whether a request once succeeded, and then only failed until the load ended. */
    private boolean failsForGood(Load load, List<Call> calls) {
      double last = lastSuccess(calls);
      List<Call> later = only(calls, call -> call.failed() && call.begin() > last + blur);
      if (later.size() < MIN_CASES || calls.stream().noneMatch(Call::succeeded)) {
        return false;
      }
      double share =
          (only(calls, Call::failed).size() - later.size())
              / (double) (calls.size() - later.size());
      double from = later.stream().mapToDouble(Call::begin).min().orElseThrow();
      double to = Math.min(load.end(), later.getLast().end());
      return to - from >= Math.max(5, load.end() - to) + 2 * blur
          && Math.pow(share, later.size()) < 0.001
          && !mayHang(calls, from);
    }

    private boolean mayHang(List<Call> calls, double since) {
      Call first = calls.getFirst();
      return errorLimits(first)
          .filter(it -> it.bound() == 1 && it.step().equals(first.name()))
          .anyMatch(
              it ->
                  it.from() < since + 5 + blur
                      && it.period().until() > first.trip().load().end() - 5 - blur);
    }

    private void judge(Load load, Journey journey) {
      String name = journey.name();
      List<Call> all = calls(call -> isOf(name, call) && isRecorded(call));
      int min = minCases(all);
      List<Call> counted = only(all, Truth::isCounted);
      List<Call> iterations = only(counted, call -> call.type() == Type.ITERATION);
      Predicate<Limit> namesIt = it -> it.namesNoStep() && it.scenario().equals(name);
      rule(
          name + " never succeeded",
          onlyFail(only(iterations, call -> !mayAlwaysFail(call, namesIt)), min));
      rule(name + " errors", failsOnErrors(counted, min));
      for (List<Call> checks : byName(only(all, Call::isChecked))) {
        int wrong = only(checks, call -> call.harm() == Harm.WRONG).size();
        rule(checks.getFirst().name() + " check", isOver(0.05, wrong, checks.size(), min));
      }
      List<Call> requests = only(all, call -> call.type() == Type.REQUEST);
      // Whether a rare request or its whole scenario failed for good is not always clear.
      rule(
          name + " failed for good",
          isHarsh && !requests.isEmpty() && failsForGood(load, requests));
      for (List<Call> calls : byName(requests)) {
        judgeRequest(load, calls, min);
      }
      for (List<Call> calls : byName(only(all, Call::succeeded))) {
        rule(calls.getFirst().name() + " slowed", slowdown(calls));
      }
      int cut =
          only(all, it -> it.type() == Type.ITERATION && it.result() == Result.CUT_OFF).size();
      if (cut >= min && !hasLimit(it -> it.figure() == Figure.INTERRUPTED && it.covers(journey))) {
        double ofArrivals = load.profile().bounds().grace().isPresent() ? 0.5 : 0.05;
        double limit = load.hasUsers() ? 0.75 : ofArrivals;
        rule(name + " cut off", cutOff(name).orElse(0) > limit * slack, Grade.UNPROVEN);
      }
    }

    private boolean failsOnErrors(List<Call> calls, int min) {
      List<Call> iterations = only(calls, call -> call.type() == Type.ITERATION && !isLifted(call));
      List<Call> requests = only(calls, call -> call.isRequest() && !isLifted(call));
      int failed = only(requests, Call::failed).size();
      boolean liftsNone = calls.stream().noneMatch(Truth.this::isLifted);
      int most =
          Math.min(liftsNone ? Integer.MAX_VALUE : failed, only(iterations, Call::failed).size());
      int total =
          liftsNone || isHarsh ? requests.size() : Math.max(requests.size(), iterations.size());
      return isOver(0.05, failed, total, min) || isOver(0.05, most, iterations.size(), min);
    }

    private void judgeRequest(Load load, List<Call> calls, int min) {
      String step = calls.getFirst().name();
      List<Call> counted = only(calls, Truth::isCounted);
      Predicate<Limit> namesIt = limit -> limit.step().equals(step);
      rule(
          step + " never succeeded",
          onlyFail(only(counted, call -> !mayAlwaysFail(call, namesIt)), min));
      rule(step + " hung", failsForGood(load, calls));
      rule(step + " errors", fail(only(counted, call -> !isLifted(call)), 0.1, min));

      // A pass names a request that failed more often than the plan chose.
      double chosen =
          errorLimits(calls.getFirst()).mapToDouble(Limit::bound).reduce(0.5, Math::max);
      rule(step + " overlooked", chosen < 1 && fail(counted, chosen, MIN_CASES), Grade.WARNING);
    }

    private boolean fail(List<Call> calls, double share, int min) {
      return isOver(share, only(calls, Call::failed).size(), calls.size(), min);
    }

    private boolean isOver(double share, int bad, int all, int min) {
      return bad >= min && bad > share * slack * all;
    }

    /** The mean of the slowed calls lies between the fastest and the slowest of them. */
    private Grade slowdown(List<Call> calls) {
      if (!hasSlowed(calls)) {
        return Grade.PASSED;
      }
      Call first = calls.getFirst();
      DoubleSummaryStatistics times =
          only(calls, call -> isHarsh || call.harm() == Harm.SLOW).stream()
              .mapToDouble(Call::took)
              .summaryStatistics();
      double mean = isHarsh ? times.getMax() : times.getMin();
      List<Limit> onTime =
          limits.stream().filter(it -> it.figure().isTime() && it.covers(first)).toList();
      // A poll spends time outside its requests, unless the first one finds the job done.
      boolean isOnlyRequests =
          first.type() == Type.GROUP && (!isHarsh || first.step().kind() == Design.Kind.GROUP);
      if (isOnlyRequests
          && onTime.isEmpty()
          && hasLimit(
              it ->
                  it.figure().isTime()
                      && it.covers(first.trip(), first.step())
                      && (!isHarsh || (it.namesNoStep() && !it.hasPeriod())))) {
        return Grade.PASSED;
      }
      // It is not clear which part of a slowdown a limit with a period covers.
      if (onTime.stream().anyMatch(it -> !exceeds(it, mean) && !(isHarsh && it.hasPeriod()))) {
        return Grade.PASSED;
      }
      return Grade.FAILED;
    }

    /**
     * Tells whether a step became twice as slow and took over 1 s. It cannot have if the target did
     * not delay it. It surely has if, after ten normal calls, the target made nearly all calls much
     * slower, at least ten of them, which began over at least 30% of the load.
     */
    private boolean hasSlowed(List<Call> calls) {
      List<Call> measured = only(calls, call -> !call.isWarmUp());
      if (isHarsh) {
        Predicate<Call> delayed = call -> call.harm() == Harm.DELAYED || call.harm() == Harm.SLOW;
        return only(measured, delayed.and(call -> call.took() > 1)).size() >= MIN_CASES;
      }
      List<Call> slow = only(measured, call -> call.harm() == Harm.SLOW);
      double from = slow.stream().mapToDouble(Call::begin).min().orElse(0);
      double to = slow.stream().mapToDouble(Call::begin).max().orElse(0);
      Load load = calls.getFirst().trip().load();
      int during = only(measured, call -> call.begin() >= from && call.begin() <= to).size();
      int normal = only(calls, call -> call.begin() < from && call.harm() == Harm.NONE).size();
      return normal >= CLEAR_CASES
          && slow.size() >= Math.max(CLEAR_CASES, 0.9 * during)
          && load.overlap(from, to) >= 0.3 * load.seconds();
    }
  }

  private boolean hasLimit(Predicate<Limit> which) {
    return limits.stream().anyMatch(which);
  }

  private boolean hasLimit(Figure figure, Load load) {
    return hasLimit(limit -> limit.figure() == figure && limit.load() == load);
  }

  private Stream<Limit> errorLimits(Call call) {
    return limits.stream().filter(it -> it.figure() == Figure.ERROR_RATE && it.covers(call));
  }

  private boolean isLifted(Call call) {
    return errorLimits(call).anyMatch(it -> it.bound() > 0.05 && it.period().contains(call));
  }

  private boolean mayAlwaysFail(Call call, Predicate<Limit> which) {
    return errorLimits(call)
        .anyMatch(which.and(it -> it.bound() == 1 && it.period().contains(call)));
  }

  private static double lastSuccess(List<Call> calls) {
    return only(calls, Call::succeeded).stream().mapToDouble(Call::end).max().orElse(0);
  }

  private static boolean onlyFail(List<Call> calls, int min) {
    return only(calls, Call::failed).size() >= min && calls.stream().noneMatch(Call::succeeded);
  }

  private static boolean isCounted(Call call) {
    return !call.isWarmUp() && isRecorded(call);
  }

  /** Iterations that are cut off are counted, but steps are not. */
  private static boolean isRecorded(Call call) {
    return call.type() == Type.ITERATION || call.result() != Result.CUT_OFF;
  }

  private static boolean isOf(String scenario, Call call) {
    return call.trip().journey().name().equals(scenario);
  }

  private List<Call> of(Load load) {
    return calls(call -> call.trip().load() == load);
  }

  private List<Call> calls(Predicate<Call> which) {
    return only(history.calls(), which);
  }

  private static List<Call> only(List<Call> calls, Predicate<Call> which) {
    return calls.stream().filter(which).toList();
  }

  private static List<List<Call>> byName(List<Call> calls) {
    return by(only(calls, call -> !call.name().isEmpty()), Call::name);
  }

  private static List<List<Call>> by(List<Call> calls, Function<Call, String> key) {
    return List.copyOf(calls.stream().collect(Collectors.groupingBy(key)).values());
  }
}
