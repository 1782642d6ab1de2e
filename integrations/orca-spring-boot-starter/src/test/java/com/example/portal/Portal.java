package com.example.portal;

import io.orcastrike.core.Run;
import io.orcastrike.spring.OrcaRuns;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** The application of docs/guides/embed.md. */
@SpringBootApplication
public class Portal {
  @Bean
  ApplicationRunner loadTest(OrcaRuns runs) {
    return _ -> {
      Run run = runs.start("com.example:shop-load:1.0-SNAPSHOT", test -> test.drones(1));
      System.out.println(run.outcome().answer().firstLine());
    };
  }
}
