package io.orcastrike.spi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ForwardingSinkTest {
  @Test
  void forwardsEveryMethodOfASink() throws Exception {
    List<Method> calls = new ArrayList<>();
    Object sink =
        Proxy.newProxyInstance(
            ResultSink.class.getClassLoader(),
            new Class<?>[] {ResultSink.class},
            (_, method, _) -> {
              calls.add(method);

              return method.getReturnType() == boolean.class ? true : "sink";
            });
    ResultSink wrapper = new ForwardingSink((ResultSink) sink) {};

    Method[] methods = ResultSink.class.getMethods();
    for (Method method : methods) {
      method.invoke(wrapper, new Object[method.getParameterCount()]);
    }

    assertThat(calls).containsExactly(methods);
  }

  @Test
  void rejectsAnIntervalSinkWhoseIntervalsItWouldDrop() {
    Object sink =
        Proxy.newProxyInstance(
            IntervalSink.class.getClassLoader(),
            new Class<?>[] {IntervalSink.class},
            (_, _, _) -> "sink");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> new ForwardingSink((ResultSink) sink) {}.name())
        .withMessageContaining("must implement IntervalSink");
  }
}
