package io.orcastrike.probes.internal.threads;

import java.util.regex.Pattern;

/** What a frame says about its thread. A pattern matches the start of {@code type.method}. */
enum Role {
  JDK("(javax?|jdk|sun|com\\.sun|kotlin|scala)\\."),
  /** The JDK's parking, sockets, strings and collections, which say nothing about their caller. */
  BASIC(
      "java\\.(lang|io|nio|util\\.(concurrent|stream))\\.|java\\.(util\\.[A-Z]|net\\.\\w*Socket)"
          + "|jdk\\.internal\\.(?!net\\.)|sun\\.(nio|security\\.ssl)\\."),
  /** Widespread libraries, for an application that has not named its packages. */
  LIBRARY(
      "(jakarta|reactor|okhttp3|okio|feign|retrofit2|redis|oracle|kotlinx|freemarker|groovy"
          + "|tools\\.jackson|ch\\.qos|net\\.bytebuddy|software\\.amazon|datadog"
          + "|org\\.(springframework(?!\\.samples)|hibernate|eclipse|jboss|glassfish|slf4j|xnio"
          + "|postgresql|mariadb|h2|hsqldb|jooq|jdbi|mybatis|bson|bouncycastle|thymeleaf|attoparser"
          + "|mindrot|unbescape|aspectj|antlr|yaml|wildfly|redisson|ehcache|HdrHistogram|LatencyUtils)"
          + "|org\\.apache\\.(catalina|coyote|tomcat|juli|jasper|el|commons|http|hc|logging|log4j"
          + "|kafka|ibatis|cxf|activemq|camel|lucene|poi|pdfbox|velocity|xerces|avro|shiro|groovy)"
          + "|com\\.(zaxxer|mysql|mongodb|google|fasterxml|rabbitmq|mchange|nimbusds|amazonaws"
          + "|microsoft\\.sqlserver|github\\.benmanes|alibaba\\.druid|newrelic)"
          + "|io\\.(netty|grpc|vertx|quarkus|smallrye|agroal|undertow|lettuce|micrometer|prometheus"
          + "|opentelemetry|micronaut|helidon|javalin|ktor|dropwizard|sentry|github\\.resilience4j))\\."),
  /** Servers and frameworks that every request passes through. */
  SERVER(
      "(jakarta|org\\.(springframework|xnio|jboss|glassfish|eclipse\\.jetty"
          + "|apache\\.(catalina|coyote|tomcat))|io\\.(netty|grpc|vertx|quarkus|undertow|helidon"
          + "|micronaut|micrometer|opentelemetry|javalin|ktor))\\."),
  /** Below it, a server handles a request. */
  DISPATCHER(
      "(jakarta|javax)\\.servlet\\.|org\\.apache\\.catalina\\.connector\\.CoyoteAdapter"
          + "|org\\.springframework\\.web\\.(servlet|method|filter|reactive\\.result)\\."
          + "|com\\.sun\\.net\\.httpserver\\.Filter|org\\.eclipse\\.jetty\\.server\\.Server\\.handle"
          + "|io\\.undertow\\.server\\.Connectors|io\\.grpc\\.stub\\.ServerCalls"
          + "|reactor\\.netty\\.http\\.server\\.|io\\.micronaut\\.http\\.server\\."
          + "|io\\.vertx\\.ext\\.web\\.|org\\.jboss\\.resteasy\\.(core|reactive\\.server)\\."
          + "|org\\.glassfish\\.jersey\\.server\\.|io\\.helidon\\.webserver\\.http\\."),
  /** Below it, an event loop handles what a server or a client has read. */
  NETTY_READ("io\\.netty\\.channel\\.AbstractChannelHandlerContext\\.\\w+ChannelRead"),
  /** Whatever calls it, such as a filter, only passes the request on. */
  CHAIN(
      ".*(Chain\\.doFilter|HttpServlet\\.service|Valve\\.invoke|ServletHandler\\.handle)$"
          + "|io\\.grpc\\.stub\\.ServerCalls"),
  /** Its direct caller is an aspect, which only passes the call on. */
  PROCEED(".*\\.proceed$"),
  EVENT_LOOP("io\\.netty\\.util\\.concurrent\\.SingleThreadEventExecutor"),
  DATA_SOURCE(".*(DataSource|HikariPool)\\.getConnection$"),
  /** A database's driver, which also has threads of its own. */
  DRIVER(
      "(org\\.(postgresql|mariadb|h2|hsqldb)|com\\.(mysql|microsoft\\.sqlserver)|oracle\\.jdbc)\\."),
  /** Its thread holds a connection from a pool, unless it waits for one. */
  BORROWED(
      "com\\.zaxxer\\.hikari\\.pool\\.(Hikari)?Proxy|io\\.agroal\\.pool\\.wrapper\\."
          + "|org\\.apache\\..*dbcp2?\\.Delegating"
          + "|org\\.springframework\\.(jdbc\\.core|transaction)\\.|io\\.quarkus\\.narayana\\."),
  LOGGER(
      "(ch\\.qos\\.logback\\.classic|org\\.jboss\\.logmanager|java\\.util\\.logging)\\.Logger\\."
          + "|org\\.apache\\.(logging\\.log4j\\.spi\\.AbstractLogger|log4j\\.Category)\\."),
  TRANSACTION("org\\.springframework\\.transaction\\."),
  BEGINS_TRANSACTION("org\\.springframework\\..*TransactionManager\\.doBegin"),
  /** Above it, a thread runs a task that another has submitted. */
  TASK(
      ".*ThreadPoolExecutor\\.runWorker|org\\.jboss\\.threads\\.EnhancedQueueExecutor\\$Task"
          + "|java\\.util\\.concurrent\\.(ForkJoinTask\\.doExec|FutureTask\\.run|CompletableFuture\\$Async)"),
  TAKES_WORK("java\\.util\\.concurrent\\..*(Queue|Deque)\\.(take|poll)"),
  /** No request waits for it: schedules, batch jobs, consumers, acceptors, and Orca itself. */
  BACKGROUND(
      "java\\.util\\.(concurrent\\.FutureTask\\.runAndReset|TimerThread)|org\\.quartz\\."
          + "|org\\.springframework\\.(scheduling\\.support|batch|(kafka|jms|amqp\\.rabbit)\\.listener)\\."
          + "|io\\.quarkus\\.scheduler\\.|org\\.apache\\.kafka\\.(clients\\.consumer|streams)\\."
          + "|sun\\.nio\\.ch\\.(SelectorImpl|ServerSocketChannelImpl)|java\\.net\\.ServerSocket"
          + "|io\\.orcastrike\\.(core|probes\\.internal\\.jfr)\\."),
  POOL("(?!.*Thread).*Pool[\\w$]*\\.(get|(getConnection|borrow|acquire|lease)\\w*)$"),
  CARRIER("java\\.lang\\.VirtualThread\\.runContinuation"),
  UNMOUNTED("java\\.lang\\.VirtualThread\\.(park(Nanos)?|yieldContinuation|tryYield)$"),
  PARK("jdk\\.internal\\.misc\\.Unsafe\\.park|java\\.lang\\.(Object\\.wait|Thread\\.sleep)"),
  SLEEP("java\\.lang\\.Thread\\.sleep"),
  LOCK("java\\.util\\.concurrent\\.locks\\.(Reentrant|Stamped)"),
  /** It takes a lock on the way, but waits for something else. */
  SIGNAL("java\\.util\\.concurrent\\..*(ConditionObject|(Queue|Deque)\\.)"),
  FULL_QUEUE("java\\.util\\.concurrent\\..*(Queue|Deque)\\.(put|offer)"),
  SEMAPHORE("java\\.util\\.concurrent\\.Semaphore"),
  SOCKET(
      "sun\\.nio\\.ch\\.(Net|Poller|EPoll|WEPoll|KQueue|\\w*Socket\\w*)\\."
          + "|java\\.net\\.Inet[46]AddressImpl"),
  FILE(
      "java\\.io\\.(File(Input|Output)Stream|FileDescriptor|RandomAccessFile|\\w+FileSystem)\\."
          + "|sun\\.nio\\.(fs\\.\\w+Dispatcher|ch\\.\\w*File\\w*)\\."),
  EXCEPTION("java\\.lang\\.Throwable\\.(<init>|fillInStackTrace|(getOur|print)StackTrace)");

  private final Pattern pattern;

  Role(String regex) {
    pattern = Pattern.compile(regex);
  }

  boolean matches(String name) {
    return pattern.matcher(name).lookingAt();
  }
}
