package io.orcastrike.benchmarks.costs.app;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Service;
import org.springframework.web.client.RestClient;

/** Asks the carrier, a downstream service, for its prices. */
@Service
class Shipping {
  private final Build build;
  private final RestClient carrier;
  private final ObjectMapper shared;

  record Rate(String service, int cents, int days) {}

  Shipping(
      Build build,
      RestClient.Builder builder,
      @Value("${carrier}") String url,
      ObjectMapper shared) {
    this.build = build;
    this.carrier = builder.baseUrl(url).build();
    this.shared = shared;
  }

  int cents(int region) {
    int cents = ask("standard", region).cents();
    return build.has(Change.EXTRA_CALL) ? Math.min(cents, ask("economy", region).cents()) : cents;
  }

  private Rate ask(String service, int region) {
    return parse(
        requireNonNull(
            carrier
                .get()
                .uri("/rates/{service}/{region}", service, region)
                .retrieve()
                .body(String.class)));
  }

  private Rate parse(String json) {
    ObjectMapper mapper =
        build.has(Change.MAPPER_PER_CALL) ? new ObjectMapper().findAndRegisterModules() : shared;
    try {
      return mapper.readValue(json, Rate.class);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot parse the carrier's rate", e);
    }
  }
}
