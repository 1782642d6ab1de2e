package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.DumpExamples.site;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Selector;
import io.orcastrike.core.internal.probe.LoadSlotDataBuilder;
import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.spi.LoadSlot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OtherRequestsTest {
  /** The first step failed. The numbers are requests in flight, and threads. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "by number, a=2 b=9 c=6, Web.x=2 Web.y=9 Web.z=6, Web.y Web.z",
    "by name, export=3 GET/stocks=3, Export.handle=3 Web.getStock=3, Web.getStock",
    "alike in all, a=3 b=3, Web.x=3 Web.y=3, ''",
    "a misleading name, search=6 find=1, Web.processFind=6 Web.initFind=1, Web.initFind",
    "a false namesake, order=20 customer=1, Customers.history=20 Orders.pay=0.1, ''",
    "one word in common, newsArchive=1 a=4, Web.invoice=1 Web.news=4, Web.news",
    "many names for a handler, a=2 b=1 c=1 d=1 e=1 f=1 g=1 h=1, Web.x=2 Web.y=3 Web.z=3, Web.y"
        + " Web.z",
    "lines of a router, a=2 b=9, Web.route:1=2 Web.route:2=9, Web.route (line 2)",
    "lines of the failed handler, a=6 b=2, Web.x:1=2 Web.x:2=4 Web.y=2.2, Web.y",
    "rendering after the handler, a=4 b=1, Web.x=1 library=3.8, ''"
  })
  void findsHandlersOfStepsThatPassed(String name, String steps, String handlers, String expected) {
    Map<Selector, LoadSlot.Part> parts = new HashMap<>();
    numbers(steps)
        .forEach((step, requests) -> parts.put(named(step), new LoadSlot.Part(1, requests)));
    var slot =
        LoadSlotDataBuilder.builder()
            .toSecond(1)
            .waited(parts.values().stream().mapToDouble(LoadSlot.Part::waited).sum())
            .parts(parts)
            .build();
    Threads threads = new Threads();
    numbers(handlers)
        .forEach(
            (at, count) ->
                threads.add(
                    new SampledThread(
                        List.of(),
                        at.contains(".") ? site(at) : new Site(at, at),
                        List.of(),
                        Activity.SLEEP,
                        "",
                        "",
                        Optional.empty(),
                        null),
                    count));
    String failed = steps.substring(0, steps.indexOf('='));

    for (Selector limited :
        List.of(named(failed), new Selector(Optional.empty(), Optional.of(failed)))) {
      parts.put(limited, parts.get(named(failed)));
      SlowSeconds seconds =
          SlowSeconds.of(
              List.of(LoadSlotDataBuilder.builder(slot).parts(parts).build()),
              Map.of(limited, 0.5));
      Threads others = new OtherRequests(threads, seconds).threads();

      assertThat(
              String.join(
                  " ", others.by(each -> each.site().entry()).keySet().stream().sorted().toList()))
          .as(name)
          .isEqualTo(expected);
    }
  }

  private static Selector named(String step) {
    return new Selector(Optional.empty(), Selector.Scope.EACH_REQUEST, Optional.of(step));
  }

  private static Map<String, Double> numbers(String text) {
    Map<String, Double> numbers = new HashMap<>();
    for (String each : text.split(" ", -1)) {
      String[] sides = each.split("=", 2);
      numbers.put(sides[0], Double.valueOf(sides[1]));
    }
    return numbers;
  }
}
