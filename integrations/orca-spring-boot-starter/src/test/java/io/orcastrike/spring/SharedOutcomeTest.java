package io.orcastrike.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.OutcomeSink;
import io.orcastrike.testkit.SampleReports;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;

class SharedOutcomeTest {
  @Test
  void tellsTheEarlyCallFromTheFinalOne() throws IOException {
    List<String> calls = new ArrayList<>();
    DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
    beans.registerSingleton(
        "mail",
        new OutcomeSink() {
          @Override
          public String name() {
            return "mail";
          }

          @Override
          public void ending(RunReport report, Deliveries soFar) {
            calls.add("ending");
          }

          @Override
          public void ended(RunReport report, Deliveries deliveries) {
            calls.add("ended");
          }
        });
    OutcomeSink shared = (OutcomeSink) new SinkBeans(beans).forRun().getFirst();

    shared.ending(SampleReports.passed(), Deliveries.NONE);
    shared.ended(SampleReports.passed(), Deliveries.NONE);

    assertThat(calls).containsExactly("ending", "ended");
  }
}
