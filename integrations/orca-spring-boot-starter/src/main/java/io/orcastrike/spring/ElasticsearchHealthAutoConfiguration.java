package io.orcastrike.spring;

import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * Keeps orca-es-sink from changing the application's health. Spring Boot 3 finds the sink's client
 * library, and would check localhost:9200. The check stays if the application configures
 * Elasticsearch for itself.
 */
@AutoConfiguration(beforeName = ElasticsearchHealthAutoConfiguration.BOOT_3_CLIENT)
@ConditionalOnClass(
    name = {
      "io.orcastrike.elasticsearch.ElasticsearchSink",
      ElasticsearchHealthAutoConfiguration.BOOT_3_CLIENT
    })
@ConditionalOnMissingClass("org.springframework.data.elasticsearch.core.ElasticsearchOperations")
@ConditionalOnMissingBean(
    type = {
      "org.elasticsearch.client.RestClient",
      "org.elasticsearch.client.RestClientBuilder",
      "org.springframework.boot.autoconfigure.elasticsearch.ElasticsearchConnectionDetails"
    })
final class ElasticsearchHealthAutoConfiguration {
  static final String BOOT_3_CLIENT =
      "org.springframework.boot.autoconfigure.elasticsearch.ElasticsearchRestClientAutoConfiguration";
  private static final String CHECK = "elasticsearchHealthContributor";

  private ElasticsearchHealthAutoConfiguration() {}

  @Bean
  @ConditionalOnMissingBean(name = CHECK)
  static BeanDefinitionRegistryPostProcessor orcaElasticsearchHealth(Environment environment) {
    return beans -> {
      if (beans.containsBeanDefinition(CHECK)
          && !environment.containsProperty("management.health.elasticsearch.enabled")
          && !Binder.get(environment).bind("spring.elasticsearch.uris", String[].class).isBound()) {
        beans.removeBeanDefinition(CHECK);
      }
    };
  }
}
