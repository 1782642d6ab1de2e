package io.orcastrike.http.websocket;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.Iteration;
import io.orcastrike.fixtures.DocPage;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import org.apache.catalina.Context;
import org.apache.catalina.Wrapper;
import org.apache.catalina.startup.Tomcat;
import org.apache.tomcat.websocket.server.WsSci;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.graphql.execution.DefaultExecutionGraphQlService;
import org.springframework.graphql.execution.GraphQlSource;
import org.springframework.graphql.server.WebGraphQlHandler;
import org.springframework.graphql.server.webmvc.GraphQlWebSocketHandler;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.simp.config.ChannelRegistration;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.messaging.simp.stomp.StompCommand;
import org.springframework.messaging.simp.stomp.StompHeaderAccessor;
import org.springframework.messaging.support.ChannelInterceptor;
import org.springframework.messaging.support.MessageHeaderAccessor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.web.context.support.AnnotationConfigWebApplicationContext;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.socket.config.annotation.EnableWebSocket;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketConfigurer;
import org.springframework.web.socket.config.annotation.WebSocketHandlerRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;
import org.springframework.web.socket.server.HandshakeInterceptor;
import org.springframework.web.socket.server.support.DefaultHandshakeHandler;
import reactor.core.publisher.Flux;

/** Spring's simple broker and Spring for GraphQL, on Tomcat. */
@Tag("machine")
class SpringTest {
  private static final Tomcat TOMCAT = new Tomcat();
  private static final AnnotationConfigWebApplicationContext SPRING =
      new AnnotationConfigWebApplicationContext();
  private static final List<String> RECEIVED = new CopyOnWriteArrayList<>();
  private static String url;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    SPRING.register(Application.class);
    TOMCAT.setBaseDir(folder.toString());
    TOMCAT.setPort(0);
    TOMCAT.getConnector().setProperty("address", "127.0.0.1");
    Context context = TOMCAT.addContext("", null);
    context.addServletContainerInitializer(new WsSci(), null);
    Wrapper servlet = Tomcat.addServlet(context, "spring", new DispatcherServlet(SPRING));
    servlet.setLoadOnStartup(1);
    servlet.addMapping("/");
    TOMCAT.start();
    url = "http://127.0.0.1:" + TOMCAT.getConnector().getLocalPort();
  }

  @AfterAll
  static void stop() throws Exception {
    SPRING.close();
    TOMCAT.stop();
    TOMCAT.destroy();
  }

  private static void subscribe(Stomp stomp, String topic) throws Exception {
    stomp
        .step("subscribe")
        .subscribeAndProbe(
            topic, () -> stomp.send(topic, "probe"), frame -> frame.text().equals("probe"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void exchangesMessagesWithEscapedHeaders(boolean compressed) throws Exception {
    WebSockets.Builder builder = WebSockets.builder().subprotocols("v12.stomp");
    try (Client client = new Client(url, compressed ? builder.compression() : builder);
        Stomp ann = Stomp.connect(client.open("/stomp"), "login", "ann", "passcode", "s3cret");
        Stomp bob = Stomp.connect(client.open("/stomp"))) {
      subscribe(bob, "/topic/a");
      StompFrame frame =
          bob.step("news")
              .after(() -> ann.send("/topic/a", "Köln\0", "a:b", "c:\\d\r\n"))
              .await(_ -> true);
      assertThat(frame.text()).isEqualTo("Köln\0");
      assertThat(frame.destination()).isEqualTo("/topic/a");
      assertThat(frame.header("a:b")).hasValue("c:\\d\r\n");
      byte[] bytes = {0, -1, 10};
      bob.send("/topic/a", bytes, "content-type", "application/octet-stream");
      assertThat(bob.step("bytes").await(_ -> true).body()).isEqualTo(bytes);
      assertThat(client.transcript()).noneMatch(text -> text.contains("s3cret"));
    }
  }

  @Test
  void runsTheStompRecipe(@TempDir Path folder) throws Exception {
    DocPage page = DocPage.read("docs/guides/websocket.md");
    try (URLClassLoader loader = page.compileMethod("void stomp(", folder);
        Client client = new Client(url)) {
      loader
          .loadClass("Recipe")
          .getMethod("stomp", Iteration.class, WebSocket.class)
          .invoke(null, client.iteration, client.open("/stomp"));

      String room = "/topic/room-" + client.iteration.user();
      assertThat(client.iteration.failedSteps()).isEmpty();
      assertThat(RECEIVED)
          .containsSubsequence(
              "CONNECT ann:x",
              "SUBSCRIBE " + room,
              "SEND " + room + " probe",
              "SEND " + room + " hello");
    }
  }

  @Test
  void requestsWithJson() throws Exception {
    try (Client client = new Client(url);
        Stomp stomp = Stomp.connect(client.open("/stomp"))) {
      subscribe(stomp, "/topic/json");
      StompFrame echo =
          stomp
              .step("order")
              .requestJson(
                  "/topic/json", Map.of("n", 2), frame -> frame.text().contains("2"), "shop", "7");

      assertThat(echo.text()).isEqualTo("{\"n\":2}");
      assertThat(echo.header("content-type")).hasValue("application/json");
      assertThat(echo.header("shop")).hasValue("7");
    }
  }

  @Test
  void exchangesHeartbeatsWhileTheUserWaits() throws Exception {
    try (Client client = new Client(url);
        Stomp stomp = Stomp.connect(client.open("/stomp"), "heart-beat", "700,700")) {
      subscribe(stomp, "/topic/b");
      // Either side gives up after three intervals.
      assertThatThrownBy(() -> stomp.step("idle").timeout(ofSeconds(3)).await(_ -> true))
          .isInstanceOf(TimeoutException.class);
      stomp.step("alive").request("/topic/b", "x", frame -> frame.text().equals("x"));
    }
  }

  @Test
  void failsOnErrorFrame() throws Exception {
    try (Client client = new Client(url);
        Stomp stomp = Stomp.connect(client.open("/stomp"))) {
      assertThatThrownBy(
              () ->
                  stomp
                      .step("x")
                      .after(() -> stomp.socket().send("NONSENSE\n\n\0"))
                      .await(_ -> true))
          .isInstanceOf(WebSocketException.class)
          .hasMessageContainingAll("STOMP ERROR", "NONSENSE");
    }
  }

  @Test
  void subscribesToGraphQl() throws Exception {
    try (Client client =
            new Client(url, WebSockets.builder().subprotocols("graphql-transport-ws"));
        WebSocket socket = client.open("/graphql")) {
      socket.onText(
          text -> text.contains("\"type\":\"ping\""), _ -> socket.send("{\"type\":\"pong\"}"));
      socket
          .step("init")
          .request("{\"type\":\"connection_init\"}", text -> text.contains("connection_ack"));
      String subscribe =
          """
          {"id":"1","type":"subscribe","payload":{"query":"subscription { price }"}}\
          """;
      assertThat(
              socket.step("first price").request(subscribe, text -> text.contains("\"id\":\"1\"")))
          .contains("\"price\":7")
          .doesNotContain("\"errors\"");
      assertThat(socket.step("next price").await(text -> text.contains("\"id\":\"1\"")))
          .contains("\"price\":8");
      socket.send("{\"id\":\"1\",\"type\":\"complete\"}");
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableWebSocket
  @EnableWebSocketMessageBroker
  static class Application implements WebSocketMessageBrokerConfigurer, WebSocketConfigurer {
    private final ThreadPoolTaskScheduler heartbeats = new ThreadPoolTaskScheduler();

    @Bean
    ThreadPoolTaskScheduler heartbeats() {
      return heartbeats;
    }

    @Override
    public void registerStompEndpoints(StompEndpointRegistry registry) {
      registry.addEndpoint("/stomp");
    }

    @Override
    public void configureClientInboundChannel(ChannelRegistration channel) {
      channel.interceptors(
          new ChannelInterceptor() {
            @Override
            public Message<?> preSend(Message<?> message, MessageChannel to) {
              var frame = MessageHeaderAccessor.getAccessor(message, StompHeaderAccessor.class);
              if (frame != null && message.getPayload() instanceof byte[] body) {
                String subject =
                    frame.getCommand() == StompCommand.CONNECT
                        ? frame.getLogin() + ":" + frame.getPasscode()
                        : frame.getDestination() + " " + new String(body, ISO_8859_1);
                RECEIVED.add(frame.getCommand() + " " + subject.strip());
              }
              return message;
            }
          });
    }

    @Override
    public void configureMessageBroker(MessageBrokerRegistry registry) {
      registry
          .enableSimpleBroker("/topic")
          .setHeartbeatValue(new long[] {100, 100})
          .setTaskScheduler(heartbeats);
    }

    @Override
    @SuppressWarnings("removal") // Jackson 2 is already on the class path
    public void registerWebSocketHandlers(WebSocketHandlerRegistry registry) {
      String schema = "type Query { a: Int } type Subscription { price: Int }";
      GraphQlSource source =
          GraphQlSource.schemaResourceBuilder()
              .schemaResources(new ByteArrayResource(schema.getBytes(ISO_8859_1)))
              .configureRuntimeWiring(
                  wiring ->
                      wiring.type(
                          "Subscription", type -> type.dataFetcher("price", _ -> Flux.just(7, 8))))
              .build();
      GraphQlWebSocketHandler handler =
          new GraphQlWebSocketHandler(
              WebGraphQlHandler.builder(new DefaultExecutionGraphQlService(source)).build(),
              new org.springframework.http.converter.json.MappingJackson2HttpMessageConverter(),
              ofSeconds(30));
      registry
          .addHandler(handler, "/graphql")
          .addInterceptors(
              handler
                  .initWebSocketHttpRequestHandler(new DefaultHandshakeHandler())
                  .getHandshakeInterceptors()
                  .toArray(HandshakeInterceptor[]::new));
    }
  }
}
