package io.orcastrike.core.internal.plugin;

import io.orcastrike.api.internal.Addresses;
import io.orcastrike.core.internal.secret.MaskedException;
import io.orcastrike.core.internal.testcode.TestCodeRunner;
import io.orcastrike.result.Delivery;
import io.orcastrike.spi.IntervalSink;
import io.orcastrike.spi.Provider;
import io.orcastrike.spi.RefusedException;
import io.orcastrike.spi.ResultSink;
import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Surrounds every call into the plug-in for one address. It sets the context class loader, by which
 * client libraries find their own classes. It also masks the address's secrets in exceptions,
 * because those libraries quote addresses, and in whatever else of a sink becomes part of the
 * report.
 *
 * <p>Safe for use by many threads.
 */
final class PluginGuard {
  private final Provider provider;
  private final String shown;
  private final AddressMask mask;

  /** Throws {@link IllegalArgumentException} if the provider rejects the address. */
  PluginGuard(Provider provider, String address) {
    this.provider = provider;
    try {
      shown = inContext(() -> provider.shown(address));
    } catch (Exception | Error e) {
      throw invalid(e, new AddressMask(address, Addresses.serverOnly(address)));
    }
    mask = new AddressMask(address, shown);
  }

  String shown() {
    return shown;
  }

  /** Lets the provider open a sink or transport, and returns it guarded. */
  <T> T open(Class<T> type, Callable<T> open) throws Exception {
    try {
      return inContext(
          () -> {
            T opened = Objects.requireNonNull(open.call(), "it returned null");
            if (opened instanceof ResultSink sink) { // the leader relies on the name
              Objects.requireNonNull(sink.name(), "its sink has no name");
            }
            return type.cast(guarded(opened));
          });
    } catch (IOException e) {
      throw masked(e);
    } catch (RuntimeException | Error e) {
      throw invalid(e, mask);
    }
  }

  @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
  private Object guarded(Object target) {
    Class<?>[] types =
        Stream.of(
                ResultSink.class, IntervalSink.class, Transport.class, Transport.Subscription.class)
            .filter(type -> type.isInstance(target))
            .toArray(Class<?>[]::new);
    return Proxy.newProxyInstance(
        Provider.class.getClassLoader(),
        types,
        (proxy, method, arguments) ->
            switch (method.getName()) {
              case "equals" -> proxy == arguments[0];
              case "toString" -> shown;
              default -> invoke(target, method, arguments);
            });
  }

  private @Nullable Object invoke(Object target, Method method, Object[] arguments)
      throws Exception {
    try {
      return switch (inContext(() -> method.invoke(target, arguments))) {
        case Transport.Subscription subscription -> guarded(subscription);
        case String name -> mask.apply(name);
        case Delivery(String sink, boolean complete, String text) ->
            new Delivery(mask.apply(sink), complete, mask.apply(text));
        case Object other -> other;
        case null -> null;
      };
    } catch (InvocationTargetException e) {
      throw masked(Objects.requireNonNullElse(e.getCause(), e));
    }
  }

  private <T> T inContext(Callable<T> call) throws Exception {
    return TestCodeRunner.here(provider.getClass().getClassLoader(), call::call);
  }

  /** Returns the exception, or a masked one of a type that callers treat in the same way. */
  private Exception masked(Throwable thrown) {
    MaskedException copy = MaskedException.of(thrown, mask);
    if (thrown instanceof Exception harmless && !copy.differs()) {
      return harmless;
    }
    String message = mask.apply(Objects.requireNonNullElse(thrown.getMessage(), "" + thrown));
    return switch (thrown) {
      case InterruptedException _ -> new InterruptedException(message);
      case RefusedException _ -> new RefusedException(message);
      case IOException _ -> new IOException(message, copy);
      default -> new IllegalStateException(mask.apply(describe(thrown)), copy);
    };
  }

  private IllegalArgumentException invalid(Throwable thrown, AddressMask secrets) {
    String message =
        thrown instanceof IllegalArgumentException && thrown.getMessage() != null
            ? thrown.getMessage()
            : "%s failed: %s".formatted(provider.getClass().getName(), describe(thrown));
    return new IllegalArgumentException(
        secrets.apply(message), MaskedException.of(thrown, secrets));
  }

  /** Describes an unexpected failure, with a remedy if a class is missing. */
  static String describe(Throwable thrown) {
    Throwable cause = Objects.requireNonNullElse(thrown.getCause(), thrown);
    String text = thrown + (thrown.toString().contains(cause.toString()) ? "" : ": " + cause);
    return thrown instanceof NoClassDefFoundError || cause instanceof NoClassDefFoundError
        ? text + "; put the plug-in's libraries on the path of plug-ins, too"
        : text;
  }
}
