package io.orcastrike.samples.embedded;

import io.orcastrike.maven.MavenLoader;
import io.orcastrike.samples.echo.EchoTest;
import io.orcastrike.spi.TestLoader;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** The application. Orca's starter configures everything but the names of its own tests. */
@SpringBootApplication(proxyBeanMethods = false)
public class EmbeddedLeader {

  /** Starts it. */
  public static void main(String[] arguments) {
    SpringApplication.run(EmbeddedLeader.class, arguments);
  }

  /** Finds the application's own tests by name, and others by their Maven coordinates. */
  @Bean
  TestLoader tests(MavenLoader coordinates) {
    return new NamedTests(Map.of("echo", EchoTest::new), coordinates);
  }
}
