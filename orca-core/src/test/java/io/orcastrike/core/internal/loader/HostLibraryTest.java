package io.orcastrike.core.internal.loader;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.internal.loader.HostLibrary.Mode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostLibraryTest {
  @ParameterizedTest
  @CsvSource({
    "io.orcastrike.api.Plan$Builder, SHARED",
    "org.slf4j.spi.MDCAdapter, SHARED",
    "io.orcastrike.http.internal.json.Json, SHARED",
    "io.orcastrike.http.websocket.Stomp, SHARED",
    "io.orcastrike.grpc.GrpcChannel, COPIED",
    "com.fasterxml.jackson.annotation.JsonIgnore, COPIED",
    "com.fasterxml.jackson.core.io.NumberInput, COPIED_WITHOUT_JACKSON",
    "com.fasterxml.jackson.databind.ObjectMapper, COPIED_WITHOUT_JACKSON",
    "com.fasterxml.jackson.datatype.jdk8.Jdk8Module, COPIED_WITHOUT_JACKSON",
    "com.fasterxml.jackson.datatype.jsr310.JavaTimeModule, COPIED_WITHOUT_JACKSON"
  })
  void tellsHowAClassIsProvided(String className, Mode mode) {
    assertThat(HostLibrary.modeOf(className)).isEqualTo(mode);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Shop",
        "io.orcastrike.core.Orca",
        "io.orcastrike.apis.Own",
        "io.orcastrike.http2.internal.NettyEngine",
        "org.slf4j.bridge.SLF4JBridgeHandler",
        "com.fasterxml.jackson.dataformat.yaml.YAMLMapper"
      })
  void providesNoOtherClass(String className) {
    assertThat(HostLibrary.modeOf(className)).isNull();
  }
}
