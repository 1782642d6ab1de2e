package io.orcastrike.grpc;

import io.grpc.MethodDescriptor;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Warns of methods of which no stream got any answer. One silent stream shows nothing, since many
 * servers send their headers only with the first message.
 *
 * <p>Safe for use by many threads.
 */
final class SilentFeeds {
  private final Map<String, Boolean> answered = new ConcurrentHashMap<>();
  private final Consumer<String> warnings;

  SilentFeeds(Consumer<String> warnings) {
    this.warnings = warnings;
  }

  void opened(MethodDescriptor<?, ?> method) {
    answered.putIfAbsent(method.getFullMethodName(), false);
  }

  void answered(MethodDescriptor<?, ?> method) {
    answered.put(method.getFullMethodName(), true);
  }

  void warn() {
    answered.forEach(
        (method, hasAnswer) -> {
          if (!hasAnswer) {
            warnings.accept(
                ("no stream of %s got any answer on this drone, so its times say nothing about the"
                        + " server; await a message, or expect(CANCELLED) if silence is normal")
                    .formatted(method));
          }
        });
  }
}
