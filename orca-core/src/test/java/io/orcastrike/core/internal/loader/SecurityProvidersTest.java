package io.orcastrike.core.internal.loader;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.loader.Compiled;
import io.orcastrike.core.loader.JarLoader;
import io.orcastrike.spi.LoadedBundle;
import java.nio.file.Path;
import java.security.Provider;
import java.security.Security;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecurityProvidersTest {
  /** Registers itself once, as Kafka's providers do. Its clients tell whose classes they are. */
  private static final String LOGIN =
      """
      import java.lang.reflect.Proxy;
      import java.security.*;
      import java.util.Map;
      import javax.security.auth.callback.CallbackHandler;
      import javax.security.sasl.*;
      public class Login extends Provider {
        static { Security.addProvider(new Login()); }
        private Login() {
          super("Login", "1", "");
          put("SaslClientFactory.TOKEN", Factory.class.getName());
        }
        static Object client() throws SaslException {
          return Sasl.createSaslClient(new String[] {"TOKEN"}, null, "shop", "host", null, null);
        }
        public static class Factory implements SaslClientFactory {
          public String[] getMechanismNames(Map<String, ?> settings) { return null; }
          public SaslClient createSaslClient(
              String[] names, String id, String protocol, String host, Map<String, ?> settings,
              CallbackHandler handler) {
            return (SaslClient) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {SaslClient.class}, (p, m, a) -> null);
          }
        }
      }
      """;

  private static String jar;

  @BeforeAll
  static void compile(@TempDir Path folder) throws Exception {
    String test =
        Compiled.test(
            "public class Shop implements LoadTest, java.util.concurrent.Callable<Object>",
            "public Object call() throws Exception { return Login.client(); }");
    jar = Compiled.jar(folder, Map.of("Login.java", LOGIN, "Shop.java", test)).toString();
  }

  @Test
  void removesProvidersOfEachTestWhenItIsClosed() throws Exception {
    Provider[] before = Security.getProviders();
    for (int i = 0; i < 2; i++) {
      try (LoadedBundle test = new JarLoader().load(jar)) {
        assertLogsInWithOwnClasses(test);
      }
      assertThat(Security.getProviders()).containsExactly(before);
    }
  }

  @Test
  void givesOpenTestsTheirOwnMechanismAndPassesProviderOn() throws Exception {
    try (LoadedBundle second = new JarLoader().load(jar)) {
      try (LoadedBundle first = new JarLoader().load(jar)) {
        assertLogsInWithOwnClasses(first);
        assertLogsInWithOwnClasses(second);
        assertLogsInWithOwnClasses(first);
      }
      assertLogsInWithOwnClasses(second);
      assertThat(Security.getProvider("Login").getClass().getClassLoader())
          .isSameAs(second.classLoader());
    }
    assertThat(Security.getProvider("Login")).isNull();
  }

  private static void assertLogsInWithOwnClasses(LoadedBundle test) throws Exception {
    FutureTask<?> client = new FutureTask<>((Callable<?>) test.test());
    Thread thread = Thread.ofVirtual().unstarted(client);
    thread.setContextClassLoader(test.classLoader());
    thread.start();
    assertThat(client.get().getClass().getClassLoader()).isSameAs(test.classLoader());
  }
}
