package io.orcastrike.core.internal.verdict;

import static io.orcastrike.api.Metric.counter;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.result.IterationEvent;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecordedNamesTest {
  private static RecordedNames counted(String counter) {
    RecordedNames names = new RecordedNames();
    names.add("shop", List.of(new IterationEvent.Count(counter, 1)));
    return names;
  }

  @Test
  void suspectsNoTypoBecauseOfTheCountersOfTraffic() {
    assertThat(counted("http requests").unknown(counter("errors"))).isEmpty();
    assertThat(counted("orders").unknown(counter("http requests"))).isEmpty();
    assertThat(counted("orders").unknown(counter("order"))).isPresent();
  }
}
