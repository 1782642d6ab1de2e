package io.orcastrike.cli.process;

import io.orcastrike.result.Verdict;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Takes over the signals that would end the process, until it is closed.
 *
 * <p>Uses the JDK's signal class by reflection, to avoid a compiler warning that cannot be
 * suppressed. If the class is missing, signals end the process as usual.
 */
final class Signals implements AutoCloseable {
  private static final Map<String, Verdict> MEANING =
      Map.of("INT", Verdict.INTERRUPTED, "TERM", Verdict.TERMINATED, "HUP", Verdict.TERMINATED);

  private final Map<String, Object> before = new HashMap<>();

  /** Passes the name and the meaning of each signal to a listener, on a thread of its own. */
  void listen(BiConsumer<String, Verdict> listener) {
    MEANING.forEach(
        (name, verdict) ->
            handle(name, handler(() -> listener.accept(name, verdict)))
                .ifPresent(old -> before.put(name, old)));
  }

  @Override
  public void close() {
    before.forEach(Signals::handle);
  }

  /** Sets a handler and returns the previous one; empty if the signal is unavailable. */
  private static Optional<Object> handle(String name, Object handler) {
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      return Optional.of(
          signal
              .getMethod("handle", signal, Class.forName("sun.misc.SignalHandler"))
              .invoke(null, signal.getConstructor(String.class).newInstance(name), handler));
    } catch (ReflectiveOperationException | RuntimeException e) {
      return Optional.empty(); // no such signal on this system, or the JVM was started with -Xrs
    }
  }

  private static Object handler(Runnable action) {
    try {
      Class<?> handler = Class.forName("sun.misc.SignalHandler");
      return Proxy.newProxyInstance(
          handler.getClassLoader(),
          new Class<?>[] {handler},
          (self, method, arguments) -> {
            if (method.getName().equals("handle")) {
              action.run();
            }
            return null;
          });
    } catch (ReflectiveOperationException e) {
      return action; // handle() will reject it
    }
  }
}
