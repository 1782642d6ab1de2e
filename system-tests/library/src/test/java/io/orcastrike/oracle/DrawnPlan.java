package io.orcastrike.oracle;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.ClientRequest;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A random plan of a few seconds. All its workloads are measured from second 2 until second 3. Its
 * scenarios note what they do, and none is cut off.
 */
final class DrawnPlan {
  static final List<String> SCENARIOS = List.of("shop", "admin", "ping");
  static final List<String> REQUESTS = List.of("home", "search, \"all\"", "pay");

  static final List<String> GROUPS = List.of("visit", "basket");

  private final SplittableRandom random;
  private final boolean runsOutOfFiles;
  private final Plan.Builder plan = Plan.named("drawn");
  private final Map<String, Oracle.Load> loads = new HashMap<>();
  private final Queue<List<String>> sent = new ConcurrentLinkedQueue<>();
  private final Queue<String> thrown = new ConcurrentLinkedQueue<>();

  /** A part of a journey. */
  private interface Part {
    void run(Iteration it) throws Exception;
  }

  DrawnPlan(long seed) {
    random = new SplittableRandom(seed);
    runsOutOfFiles = seed % 4 == 3;
    Map<String, Part> scenarios =
        Map.of(
            "shop",
            journey("shop", "", 0),
            "admin",
            journey("admin", "", 0),
            "ping",
            it -> call(it, 20, 0.1));
    for (String workload : List.of("first", "second", "late")) {
      addLoad(workload);
      // Each scenario is in two workloads.
      for (int i = 0; i < 2; i++) {
        String name = SCENARIOS.get((loads.size() + i) % 3);
        plan.scenario(name, random.nextInt(1, 4), noting(workload, scenarios.get(name)));
      }
    }
  }

  Plan.Builder plan() {
    return plan;
  }

  Map<String, Oracle.Load> loads() {
    return loads;
  }

  /** Returns the scenario, group, name and success of each named request. */
  List<List<String>> sent() {
    return List.copyOf(sent);
  }

  /** Returns the workload and number of each iteration that failed. */
  List<String> thrown() {
    return List.copyOf(thrown);
  }

  private void addLoad(String name) {
    int start = name.equals("late") ? random.nextInt(300, 1_000) : 0;
    int warmUp = random.nextInt(4) == 0 ? 0 : random.nextInt(400, 1_000);
    int length = random.nextInt(3_000, 4_000);
    plan.load(
        name,
        random.nextBoolean()
            ? arrivalRate(perSecond(random.nextInt(40, 120)))
                .poisson()
                .hold(ofMillis(length))
                .warmUp(ofMillis(warmUp))
            : users(random.nextInt(10, 25)).hold(ofMillis(length)).warmUp(ofMillis(warmUp)));
    if (start > 0) {
      plan.startAfter(ofMillis(start));
    }
    loads.put(name, new Oracle.Load(start, start + warmUp, start + length));
  }

  private Scenario noting(String workload, Part body) {
    return it -> {
      try {
        body.run(it);
      } catch (IOException | RuntimeException | AssertionError e) {
        if (!(e instanceof SocketException)) {
          thrown.add(workload + ":" + it.number());
        }
        throw e;
      }
    };
  }

  /** Begins with a request, so that a step around it is a group. */
  private Part journey(String scenario, String group, int depth) {
    List<Part> parts = new ArrayList<>(List.of(request(scenario, group)));
    for (int i = random.nextInt(1, 4); i > 0; i--) {
      Part part =
          switch (random.nextInt(depth < GROUPS.size() ? 5 : 3)) {
            case 0 -> request(scenario, group);
            case 1 -> it -> it.pause(ofMillis(10), ofMillis(200));
            case 2 -> it -> it.require("in stock", it.random().nextInt(8) > 0);
            default -> group(scenario, depth);
          };
      parts.add(random.nextBoolean() ? part : caught(part));
    }
    return it -> {
      for (Part part : parts) {
        part.run(it);
      }
    };
  }

  private Part group(String scenario, int depth) {
    String name = GROUPS.get(depth);
    Part inside = journey(scenario, name, depth + 1);
    return it -> it.step(name, () -> inside.run(it));
  }

  private static Part caught(Part part) {
    return it -> {
      try {
        part.run(it);
      } catch (IOException _) {
        it.count("caught", 1);
      }
    };
  }

  private Part request(String scenario, String group) {
    String name = REQUESTS.get(random.nextInt(REQUESTS.size()));
    int millis = random.nextInt(10, 80);
    double failing = random.nextDouble(0.15);
    boolean pauses = random.nextInt(4) == 0;
    return it -> {
      boolean succeeded = false;
      try {
        ClientRequest request = ClientIteration.of(it).request(name);
        request.run(
            () -> {
              if (pauses) {
                it.pause(ofMillis(40));
              }
              request.responded(it.pick(List.of("200", "404")), 10, it.random().nextInt(1_000));
              call(it, millis, failing);
              return true;
            });
        succeeded = true;
      } finally {
        sent.add(List.of(scenario, group, name, String.valueOf(succeeded)));
      }
    };
  }

  /**
   * Stands for a target whose times are far enough apart to tell the percentiles from each other.
   */
  private void call(Iteration it, int maxMillis, double failing) throws Exception {
    Thread.sleep(Duration.ofNanos(it.random().nextLong(maxMillis * 1_000_000L)));
    if (it.random().nextDouble() < failing) {
      throw switch (it.random().nextInt(runsOutOfFiles ? 4 : 3)) {
        case 0 -> new SocketTimeoutException("no answer");
        case 3 -> new SocketException("Too many open files");
        default -> new IOException("refused, \"for now\"");
      };
    }
  }
}
