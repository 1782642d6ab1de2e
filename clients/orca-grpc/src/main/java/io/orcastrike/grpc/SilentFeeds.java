package io.orcastrike.grpc;

import io.grpc.MethodDescriptor;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Warns of methods of which no stream got any answer. One silent stream shows nothing, since many
 * servers send their headers only with the first message. Also warns of feeds that the test closed
 * as if they would end.
 *
 * <p>Safe for use by many threads.
 */
final class SilentFeeds {
  private final Map<String, Boolean> answered = new ConcurrentHashMap<>();
  private final Set<String> endless = ConcurrentHashMap.newKeySet();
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

  void neverEnded(MethodDescriptor<?, ?> method) {
    if (endless.add(method.getFullMethodName())) {
      warnings.accept(
          ("a stream of %s still sent messages a deadline after halfClose(), so it was cancelled"
                  + " without a status; expect(CANCELLED) to close a feed sooner, or raise"
                  + " deadline(...)")
              .formatted(method.getFullMethodName()));
    }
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
