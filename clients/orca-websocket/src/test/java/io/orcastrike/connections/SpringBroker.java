package io.orcastrike.connections;

import java.util.concurrent.atomic.AtomicLong;
import org.apache.catalina.Context;
import org.apache.catalina.Wrapper;
import org.apache.catalina.startup.Tomcat;
import org.apache.tomcat.websocket.server.WsSci;
import org.springframework.context.annotation.Configuration;
import org.springframework.messaging.SubscribableChannel;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.web.context.support.AnnotationConfigWebApplicationContext;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.socket.config.WebSocketMessageBrokerStats;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;

/**
 * Spring's simple broker on the given port. It prints its totals for each byte of input, and exits
 * when the input ends.
 */
@Configuration(proxyBeanMethods = false)
@EnableWebSocketMessageBroker
class SpringBroker implements WebSocketMessageBrokerConfigurer {
  public static void main(String[] args) throws Exception {
    var spring = new AnnotationConfigWebApplicationContext();
    spring.register(SpringBroker.class);
    Tomcat tomcat = new Tomcat();
    tomcat.setPort(Integer.parseInt(args[0]));
    tomcat.getConnector().setProperty("address", "127.0.0.1");
    Context context = tomcat.addContext("", null);
    context.addServletContainerInitializer(new WsSci(), null);
    Wrapper servlet = Tomcat.addServlet(context, "spring", new DispatcherServlet(spring));
    servlet.setLoadOnStartup(1);
    servlet.addMapping("/");
    tomcat.start();

    AtomicLong messages = new AtomicLong();
    spring
        .getBean("clientOutboundChannel", SubscribableChannel.class)
        .subscribe(
            message -> {
              var type = SimpMessageHeaderAccessor.getMessageType(message.getHeaders());
              messages.addAndGet(type == SimpMessageType.MESSAGE ? 1 : 0);
            });
    var sessions = spring.getBean(WebSocketMessageBrokerStats.class).getWebSocketSessionStats();
    while (System.in.read() >= 0) {
      System.out.println(sessions.getTotalSessions());
      System.out.println(messages);
      System.out.println(0); // it has no acknowledgements
    }
    System.exit(0);
  }

  @Override
  public void registerStompEndpoints(StompEndpointRegistry registry) {
    registry.setPreserveReceiveOrder(true).addEndpoint("/ws");
  }

  @Override
  public void configureMessageBroker(MessageBrokerRegistry registry) {
    registry.enableSimpleBroker("/queue");
  }
}
