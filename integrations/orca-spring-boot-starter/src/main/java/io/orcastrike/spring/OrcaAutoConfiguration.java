package io.orcastrike.spring;

import io.orcastrike.api.Experimental;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.transport.SigningKeys;
import io.orcastrike.core.transport.SigningTransport;
import io.orcastrike.maven.MavenLoader;
import io.orcastrike.redis.RedisAddress;
import io.orcastrike.redis.RedisTransport;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;

/**
 * Configures {@link OrcaRuns} from the properties under {@code orca}. An application's own {@link
 * TestLoader}, {@link Transport} or {@link Swarm} bean replaces the default.
 */
@Experimental
@AutoConfiguration
@EnableConfigurationProperties(OrcaProperties.class)
public final class OrcaAutoConfiguration {
  OrcaAutoConfiguration() {}

  /** A fallback, so that an application's own loader can delegate to it. */
  @Bean
  @Fallback
  @ConditionalOnMissingBean
  MavenLoader orcaMavenLoader(OrcaProperties properties) {
    OrcaProperties.Maven maven = properties.maven();
    MavenLoader.Builder loader =
        MavenLoader.builder().snapshots(maven.snapshots()).offline(maven.offline());
    maven.allow().forEach(loader::allow);
    maven.repositories().forEach(loader::repository);
    Optional.ofNullable(maven.settings()).ifPresent(loader::settings);
    Optional.ofNullable(maven.localRepository()).ifPresent(loader::localRepository);
    return loader.build();
  }

  @Bean
  @ConditionalOnProperty("orca.redis")
  @ConditionalOnMissingBean({Transport.class, Swarm.class})
  RedisTransport orcaTransport(OrcaProperties properties) throws IOException {
    RedisAddress address = RedisAddress.of(Objects.requireNonNull(properties.redis()));
    String password = properties.redisPassword();
    if (password != null) {
      address = address.as(Objects.requireNonNullElse(properties.redisUser(), ""), () -> password);
    }
    Path certificates = properties.trustCertificates();
    return RedisTransport.connectLazily(
        certificates == null ? address : address.trusting(certificates));
  }

  @Bean
  @ConditionalOnBean(Transport.class)
  @ConditionalOnMissingBean
  Swarm orcaSwarm(Transport transport, OrcaProperties properties) throws IOException {
    Path key = properties.signWith();
    Transport signed =
        key == null ? transport : new SigningTransport(transport, SigningKeys.readPrivate(key));
    return Swarm.on(signed)
        .namespace(properties.namespace())
        .quorumWithin(properties.quorumWithin());
  }

  @Bean
  SinkBeans orcaSinkBeans(ListableBeanFactory beans) {
    return new SinkBeans(beans);
  }

  @Bean
  OrcaRuns orcaRuns(
      TestLoader loader, Optional<Swarm> swarm, SinkBeans sinks, OrcaProperties properties) {
    return new OrcaRuns(loader, swarm, sinks, properties);
  }

  @Bean
  @Lazy(false)
  Shutdown orcaShutdown(OrcaRuns runs, ApplicationContext context) {
    return new Shutdown(runs, context);
  }

  /**
   * Ends the runs as the first step of a shutdown. Destroying beans is the last: it follows the web
   * server's graceful shutdown, which waits for requests that in turn wait for a run.
   */
  record Shutdown(OrcaRuns runs, ApplicationContext context)
      implements ApplicationListener<ContextClosedEvent>, Ordered {

    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
      if (context.equals(event.getApplicationContext())) { // events of children arrive here too
        runs.close();
      }
    }

    @Override
    public boolean supportsAsyncExecution() {
      return false;
    }

    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }
  }
}
