package io.orcastrike.probes.incidents;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import javax.management.MBeanServerConnection;

/** Intercepts the JMX operations with which the sampler reads threads. */
interface Operations {
  Object invoke(String operation, Object[] parameters, Callable<Object> original) throws Exception;

  /** Returns a connection that passes everything but operations straight to the server. */
  static MBeanServerConnection intercept(MBeanServerConnection server, Operations operations) {
    return (MBeanServerConnection)
        Proxy.newProxyInstance(
            Operations.class.getClassLoader(),
            new Class<?>[] {MBeanServerConnection.class},
            (_, method, arguments) -> {
              Callable<Object> original = () -> method.invoke(server, arguments);
              try {
                return method.getName().equals("invoke")
                    ? operations.invoke((String) arguments[1], (Object[]) arguments[2], original)
                    : original.call();
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  /** Returns the file that the parameters of {@code threadDumpToFile} name. */
  static Path file(Object[] parameters) {
    return Path.of(List.of((String[]) parameters[0]).getLast().replace("\"", ""));
  }
}
