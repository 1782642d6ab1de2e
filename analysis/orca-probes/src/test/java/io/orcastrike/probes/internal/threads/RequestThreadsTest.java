package io.orcastrike.probes.internal.threads;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.probes.internal.profile.ThreadDump;
import io.orcastrike.result.Profile.Frame;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stacks of well-known libraries, shortened. */
class RequestThreadsTest {
  private static final String PARK = "jdk.internal.misc.Unsafe.park ";
  private static final String POSTGRESQL =
      "sun.nio.ch.Net.poll java.net.Socket$SocketInputStream.read"
          + " org.postgresql.core.PGStream.receiveChar org.postgresql.jdbc.PgStatement.execute"
          + " org.hibernate.sql.Executor.list ";
  private static final String HIKARI =
      PARK
          + "java.util.concurrent.SynchronousQueue.poll com.zaxxer.hikari.util.ConcurrentBag.borrow"
          + " com.zaxxer.hikari.pool.HikariPool.getConnection"
          + " org.springframework.transaction.interceptor.TransactionInterceptor.invoke ";
  private static final String DATA_SOURCE =
      PARK
          + "com.zaxxer.hikari.pool.HikariPool.getConnection"
          + " com.zaxxer.hikari.HikariDataSource.getConnection ";
  private static final String TOMCAT =
      " org.springframework.web.servlet.DispatcherServlet.doDispatch"
          + " org.apache.catalina.core.ApplicationFilterChain.doFilter"
          + " com.shop.AuditFilter.doFilter org.apache.catalina.connector.CoyoteAdapter.service"
          + " java.lang.Thread.run";

  private List<String> packages = List.of();

  @Test
  void namesPoolAndWhoHoldsItsConnections() {
    ThreadDump dump =
        dump(
            thread("exec-1", HIKARI + "com.shop.Orders.list" + TOMCAT),
            thread(
                "exec-2",
                POSTGRESQL
                    + "com.shop.$Proxy121.findById "
                    + "com.shop.Billing.reserve com.shop.Billing$$SpringCGLIB$$0.reserve"
                    + " com.shop.Orders.lambda$buy$0"
                    + TOMCAT),
            thread("main:housekeeper", PARK + "java.lang.Thread.run"));

    SampledThread waiter = first(dump);
    assertThat(dump.threads()).hasSize(2);
    assertThat(waiter.description()).isEqualTo("waiting for a connection from main");
    assertThat(waiter.root().description()).isEqualTo("waiting for PostgreSQL");
    assertThat(waiter.root().site())
        .isEqualTo(
            new Site(
                "com.shop.Billing.reserve",
                7,
                "Billing.reserve (line 7)",
                List.of(
                    new Frame("com.shop.Orders", "buy", 7, true),
                    new Frame("com.shop.Billing", "reserve", 7, true))));
  }

  @Test
  void takesJobForHolderButNotThreadOfTheDriver() {
    String waiter = thread("exec-1", DATA_SOURCE + "com.shop.Orders.list" + TOMCAT);
    String job = POSTGRESQL + "com.zaxxer.hikari.pool.ProxyStatement.execute com.shop.Job.run";
    String cleaner = PARK + "org.postgresql.util.LazyCleaner$1.run";

    assertThat(first(dump(waiter, thread("job", job))).root().site().method())
        .isEqualTo("com.shop.Job.run");
    assertThat(users(dump(waiter, thread("cleaner", cleaner)))).isZero();
  }

  @Test
  void takesLaterLinesOfMethodThatAsksForConnectionForHolders() {
    String asks = thread("exec-1", DATA_SOURCE + "com.shop.Desk.takeTwo" + TOMCAT);
    String repository = asks.replace("HikariDataSource.getConnection", "Repository.find");

    assertThat(first(dump(asks, asks.replace(":7)", ":9)"))).root().site().line()).isEqualTo(9);
    assertThat(users(dump(asks, asks))).isZero();
    assertThat(users(dump(repository, repository.replace(":7)", ":9)")))).isZero();
  }

  @Test
  void takesTransactionThatBeginsWithinAnotherForHolder() {
    String interceptor =
        " org.springframework.transaction.interceptor.TransactionInterceptor.invoke ";
    String begins =
        DATA_SOURCE
            + "org.springframework.orm.jpa.JpaTransactionManager.doBegin"
            + interceptor
            + "com.shop.Orders.buy";

    assertThat(users(dump(thread("exec-1", begins + TOMCAT)))).isZero();
    assertThat(users(dump(thread("exec-1", begins + interceptor + TOMCAT)))).isOne();

    String perTenant = begins.replace(DATA_SOURCE, DATA_SOURCE + "com.shop.Tenants.getConnection ");
    assertThat(users(dump(thread("exec-1", perTenant + TOMCAT)))).isZero();
  }

  @Test
  void takesListenerThatRunsAfterACommitForHolderButNoJoinedTransaction() {
    String manager = " org.springframework.transaction.support.AbstractPlatformTransactionManager.";
    String interceptor =
        " org.springframework.transaction.interceptor.TransactionInterceptor.invoke";
    String begins = DATA_SOURCE + "org.springframework.orm.jpa.JpaTransactionManager.doBegin";
    String queries =
        DATA_SOURCE + "org.hibernate.sql.Executor.list com.shop.Audit.record" + interceptor;
    String outer = interceptor + " com.shop.Orders.buy" + TOMCAT;

    assertThat(
            users(dump(thread("exec-1", begins + manager + "handleExistingTransaction" + outer))))
        .isOne();
    assertThat(users(dump(thread("exec-1", queries + manager + "triggerAfterCompletion" + outer))))
        .isOne();
    assertThat(users(dump(thread("exec-1", queries + " com.shop.Cart.pay" + outer)))).isZero();
  }

  @Test
  void takesTheBusyConsumersOfAListenerForOnePool() {
    String container =
        "org.springframework.kafka.listener.KafkaMessageListenerContainer$ListenerConsumer.run"
            + " java.util.concurrent.CompletableFuture$AsyncRun.run";
    String busy = POSTGRESQL + "com.shop.Orders.confirm " + container;

    ThreadDump dump =
        dump(
            thread("orders-0-C-1", busy),
            thread("orders-1-C-1", busy),
            thread("orders-2-C-1", PARK + container));

    assertThat(dump.pools())
        .singleElement()
        .returns("orders", ThreadDump.Pool::name)
        .returns(true, ThreadDump.Pool::isListener);
    assertThat(dump.pools().getFirst().workers().values()).containsExactly(2);
  }

  @Test
  void knowsThatJava17WritesToASocket() {
    String writes =
        POSTGRESQL.replace(
            "sun.nio.ch.Net.poll",
            "sun.nio.ch.FileDispatcherImpl.write0 sun.nio.ch.SocketDispatcher.write");

    assertThat(first(dump(thread("exec-1", writes + TOMCAT))).description())
        .isEqualTo("waiting for PostgreSQL");
  }

  @Test
  void namesTheMethodOfTheJdkThatTakesAMonitor() {
    String waiter =
        thread("exec-1", "java.util.Hashtable.get com.shop.Rates.get" + TOMCAT)
            .replaceFirst(":7\\)\n", "$0\t- waiting to lock <0x1> (a java.util.Hashtable)\n");

    assertThat(first(dump(waiter)).libraryMethods()).containsExactly("Hashtable.get");
  }

  @Test
  void findsNestedTransactionOutsideTheNamedPackages() {
    packages = List.of("com.shop");
    String template = " org.springframework.transaction.support.TransactionTemplate.execute ";
    String begins =
        DATA_SOURCE
            + "org.springframework.jdbc.datasource.DataSourceTransactionManager.doBegin"
            + template
            + "com.vendor.Audit.record";
    String caller = " com.shop.Orders.buy" + TOMCAT;

    assertThat(users(dump(thread("exec-1", begins + caller)))).isZero();
    assertThat(users(dump(thread("exec-1", begins + template + caller)))).isOne();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "org.apache.kafka.clients.consumer.KafkaConsumer.poll com.shop.Events.consume",
        "com.shop.Job.run java.util.concurrent.FutureTask.runAndReset",
        "com.shop.Job.run org.springframework.scheduling.support.ScheduledMethodRunnable.run",
        "sun.nio.ch.EPoll.wait sun.nio.ch.SelectorImpl.select com.shop.Gateway.loop",
        "sun.nio.ch.Net.accept java.net.ServerSocket.accept com.shop.Gateway.loop",
        PARK + "java.util.concurrent.LinkedBlockingQueue.take com.shop.Outbox.drain",
        "sun.rmi.transport.tcp.TCPTransport.handleMessages"
      })
  void takesNoLoopOrScheduleForWorker(String frames) {
    String pool = " java.util.concurrent.ThreadPoolExecutor.runWorker";

    assertThat(dump(thread("pool-1-thread-1", frames + pool)).pools()).isEmpty();
  }

  @Test
  void namesLineThatLogsRatherThanAppenderOrWaiter() {
    String logger = " ch.qos.logback.classic.Logger.info ";
    String lock = PARK + "java.util.concurrent.locks.ReentrantLock.lock";
    ThreadDump dump =
        dump(
            thread("exec-1", lock + logger + "com.shop.Cart.add" + TOMCAT)
                + "\t- parking to wait for  <0x07> (a Sync)\n",
            thread("exec-2", "com.shop.Appender.append" + logger + "com.shop.Pay.charge" + TOMCAT));

    assertThat(first(dump).description()).isEqualTo("logging, waiting for a lock (ReentrantLock)");
    assertThat(first(dump).root().site().method()).isEqualTo("com.shop.Pay.charge");
  }

  @Test
  void takesNoThreadInTheDatabaseForHolderOfOtherPool() {
    String pool = "org.apache.hc.core5.pool.StrictConnPool$1.get ";
    ThreadDump dump =
        dump(
            thread("exec-1", PARK + pool + "com.shop.Pay.charge" + TOMCAT),
            thread("exec-2", POSTGRESQL + "com.shop.Billing.reserve" + TOMCAT));

    assertThat(first(dump).description())
        .isEqualTo("waiting for an HTTP connection from StrictConnPool");
    assertThat(first(dump).blocker()).isNull();
  }

  @Test
  void takesThreadsThatHavePassedTheWaitForUsersOfAnyPool() {
    String waiter =
        thread(
            "exec-1",
            PARK + "org.apache.hc.core5.pool.StrictConnPool$1.get com.shop.Pay.charge" + TOMCAT);
    String user =
        thread(
            "exec-2",
            "sun.nio.ch.Net.poll org.apache.hc.core5.http.Parser.parse com.shop.Pay.charge"
                + TOMCAT);

    assertThat(users(dump(waiter, waiter, user))).isOne();
    assertThat(first(dump(waiter, user)).root().activity()).isEqualTo(Activity.HTTP);
    assertThat(users(dump(waiter, user.replace(":7)", ":5)")))).as("before the wait").isZero();
  }

  @Test
  void takesThreadThatWritesItsResponseForPastTheWaitForAConnection() {
    String writes =
        "com.fasterxml.jackson.databind.ObjectWriter.writeValue"
            + " org.springframework.web.method.support.Handlers.handleReturnValue";
    ThreadDump dump =
        dump(
            thread("exec-1", HIKARI + "com.shop.Orders.list" + TOMCAT),
            thread("exec-2", writes + TOMCAT));

    assertThat(dump.users().get("HikariPool").shown()).isEmpty();
    assertThat(dump.users().get("HikariPool").past()).hasSize(1);
  }

  @Test
  void findsHolderOfPermitThatAHelperAcquires() {
    String acquires =
        "java.util.concurrent.Semaphore.acquire com.shop.Gate.enter com.shop.Export.run";
    String holder =
        thread("exec-2", POSTGRESQL + "com.shop.Export.run" + TOMCAT).replace(":7)", ":9)");

    assertThat(
            first(dump(thread("exec-1", PARK + acquires + TOMCAT), holder)).root().site().label())
        .isEqualTo("Export.run (line 9)");
  }

  @Test
  void namesTheFrameThatDecidedToSleep() {
    String retry =
        "java.lang.Thread.sleep org.apache.hc.core5.util.TimeValue.sleep"
            + " org.apache.hc.client5.http.impl.classic.HttpRequestRetryExec.execute"
            + " com.shop.Rates.get";

    assertThat(first(dump(thread("exec-1", retry + TOMCAT))).libraryMethods())
        .containsExactly("HttpRequestRetryExec.execute");
  }

  @Test
  void takesSleepInAPoolForAWaitForThatPool() {
    String polls =
        "java.lang.Thread.sleep org.h2.jdbcx.JdbcConnectionPool.getConnection com.shop.Cart.add";

    assertThat(first(dump(thread("exec-1", polls + TOMCAT))).description())
        .isEqualTo("waiting for a connection from JdbcConnectionPool");
  }

  @Test
  void takesEventLoopForRequestOnlyInTheApplication() {
    String read = " io.netty.channel.AbstractChannelHandlerContext.fireChannelRead";
    ThreadDump dump =
        dump(
            thread("loop-1", "io.lettuce.core.protocol.CommandHandler.decode" + read),
            thread("loop-2", "com.shop.Handler.channelRead" + read));

    assertThat(dump.threads().keySet())
        .extracting(thread -> thread.site().method())
        .containsExactly("com.shop.Handler.channelRead");
  }

  @Test
  void takesEventLoopForBlockedOnlyIfItWaits() {
    String loop =
        "com.shop.Handler.channelRead"
            + " io.netty.channel.AbstractChannelHandlerContext.fireChannelRead"
            + " io.netty.util.concurrent.SingleThreadEventExecutor$4.run";

    assertThat(dump(thread("loop-1", loop)).blocksEventLoop()).isFalse();
    assertThat(dump(thread("loop-1", POSTGRESQL + loop)).blocksEventLoop()).isTrue();
  }

  @Test
  void namesFilterOfALibraryThatHandlesTheRequestItself() {
    String security = " org.springframework.security.";
    String login =
        String.join(
            security,
            "sun.net.www.http.HttpClient.parseHTTPHeader",
            "authentication.ProviderManager.authenticate",
            "oauth2.client.web.OAuth2LoginAuthenticationFilter.attemptAuthentication",
            "web.authentication.AbstractAuthenticationProcessingFilter.doFilter",
            "web.FilterChainProxy$VirtualFilterChain.doFilter",
            "web.csrf.CsrfFilter.doFilterInternal");
    String server = TOMCAT.substring(TOMCAT.indexOf(" org.apache.catalina"));
    Site site = first(dump(thread("exec-1", login + server))).site();

    assertThat(site.label()).isEqualTo("OAuth2LoginAuthenticationFilter.attemptAuthentication");
    assertThat(site.method()).startsWith("org.springframework.security.").endsWith(site.label());
  }

  @Test
  void namesFilterOfALibraryThatTomcatCallsDirectly() {
    String filter =
        "org.springframework.session.web.http.SessionRepositoryFilter.doFilterInternal"
            + " org.apache.catalina.core.ApplicationFilterChain.internalDoFilter";
    String server = TOMCAT.substring(TOMCAT.indexOf(" org.apache.catalina"));

    assertThat(first(dump(thread("exec-1", filter + server))).site().label())
        .isEqualTo("SessionRepositoryFilter.doFilterInternal");
  }

  @Test
  void namesLibraryRatherThanFilterThatPassesTheRequestOn() {
    String view = "org.thymeleaf.TemplateEngine.process org.springframework.web.View.render";
    SampledThread thread = first(dump(thread("exec-1", POSTGRESQL + view + TOMCAT)));

    assertThat(thread.site().label()).isEqualTo("org.thymeleaf");
    assertThat(thread.frames())
        .extracting(Frame::label)
        .containsExactly(
            "Thread.run",
            "CoyoteAdapter.service",
            "AuditFilter.doFilter (line 7)",
            "ApplicationFilterChain.doFilter",
            "DispatcherServlet.doDispatch",
            "TemplateEngine.process",
            "Executor.list",
            "PgStatement.execute",
            "PGStream.receiveChar",
            "Socket.SocketInputStream.read");
  }

  @Test
  void keepsLibraryMethodsWithoutParkingSocketsAndRecursion() {
    String caller = "com.shop.Cart.add" + TOMCAT;
    String regex =
        "java.util.regex.Pattern$Loop.match java.util.regex.Pattern$Curly.match ".repeat(9);
    SampledThread matching = first(dump(thread("exec-1", regex + caller)));

    assertThat(matching.libraryMethods())
        .containsExactly("Pattern.Curly.match", "Pattern.Loop.match");
    assertThat(matching.frames())
        .extracting(Frame::label)
        .endsWith("Cart.add (line 7)", "Pattern.Curly.match", "Pattern.Loop.match");
    assertThat(first(dump(thread("exec-1", POSTGRESQL + caller))).libraryMethods())
        .containsExactly("Executor.list");
    assertThat(first(dump(thread("exec-1", PARK + caller))).libraryMethods()).isEmpty();
  }

  @Test
  void leavesOutAspectWithHelpersUnlessItDoesTheWork() {
    String aspect =
        " com.shop.Timing.lambda$around$0 com.shop.Timers.time com.shop.Timing.around"
            + " org.springframework.aop.aspectj.AbstractAspectJAdvice.invokeAdviceMethod";
    String passing =
        " org.springframework.aop.aspectj.MethodInvocationProceedingJoinPoint.proceed" + aspect;

    assertThat(path("com.shop.Cart.add" + passing + " com.shop.Pages.buy" + passing))
        .containsExactly("buy", "add");
    assertThat(path(POSTGRESQL + aspect + " com.shop.Pages.buy" + passing))
        .containsExactly("buy", "around", "time", "around");
  }

  @Test
  void leavesOutCodeThatHandsTheRequestBackToTheServer() {
    assertThat(
            path(
                "com.shop.Cart.add io.vertx.ext.web.impl.RoutingContextImpl.next"
                    + " com.shop.Auth.handle"))
        .containsExactly("add");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ch.qos.logback.core.AsyncAppenderBase.put ch.qos.logback.classic.Logger.info",
        "org.jboss.logmanager.handlers.AsyncHandler.doPublish org.jboss.logmanager.Logger.logRaw"
      })
  void takesLogQueueForFullOnlyIfTheAppenderWaitsForRoom(String logger) {
    String queue = PARK + "java.util.concurrent.ArrayBlockingQueue.";

    assertThat(resource(queue + "put " + logger)).isEqualTo(SampledThread.LOG_QUEUE);
    assertThat(resource(queue + "offer " + logger)).isEqualTo("the log");
    assertThat(resource(POSTGRESQL + "com.shop.Cart.toString " + logger)).isEqualTo("the log");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "async.AsyncLogger.handleRingBufferFull",
        "async.AsyncLoggerConfig.handleQueueFull",
        "appender.AsyncAppender.logMessageInBackgroundThread"
      })
  void recognizesFullQueueOfLog4j(String method) {
    String log4j = " org.apache.logging.log4j.";

    assertThat(resource(PARK + log4j + "core." + method + log4j + "spi.AbstractLogger.info"))
        .isEqualTo(SampledThread.LOG_QUEUE);
  }

  private String resource(String frames) {
    return first(dump(thread("exec-1", frames + " com.shop.Cart.add" + TOMCAT))).resource();
  }

  private List<String> path(String frames) {
    return first(dump(thread("exec-1", frames + TOMCAT))).site().path().stream()
        .map(Frame::method)
        .toList();
  }

  @Test
  void leavesOutProxiesBetweenTheApplicationAndItsLibraryCall() {
    String frames =
        "org.springframework.data.jpa.repository.support.SimpleJpaRepository.findAll"
            + " org.springframework.transaction.interceptor.TransactionInterceptor.invoke"
            + " org.springframework.aop.framework.JdkDynamicAopProxy.invoke com.shop.Cart.add";

    assertThat(first(dump(thread("exec-1", frames + TOMCAT))).libraryMethods())
        .containsExactly("SimpleJpaRepository.findAll");
  }

  @Test
  void takesOnlyNamedPackagesForTheApplication() {
    String thread =
        thread("exec-1", "com.vendor.Codec.encode org.apache.commons.shop.Cart.add" + TOMCAT);
    assertThat(first(dump(thread)).site().label()).isEqualTo("Codec.encode (line 7)");

    packages = List.of("org.apache.commons.shop");
    assertThat(first(dump(thread)).site().label()).isEqualTo("Cart.add (line 7)");
  }

  @Test
  void boundsDeepStacksAndLongNames() {
    String deep =
        IntStream.range(0, 1_000)
            .mapToObj(i -> "com.shop." + "A".repeat(500) + i + ".run")
            .collect(joining(" "));

    assertThat(first(dump(thread("exec-1", deep + TOMCAT))).frames())
        .hasSize(64)
        .allMatch(frame -> frame.type().length() <= 200);
  }

  @Test
  void doesNotTakeThreadInWaitForTheOwnerOfItsMonitor() {
    String lock = " <0x00000007ff> (a com.shop.Stock)\n";
    String waits =
        thread("a", "java.lang.Object.wait") + "\t- waiting on" + lock + "\t- locked" + lock;
    String blocked =
        thread("exec-1", "com.shop.Stock.take" + TOMCAT) + "\t- waiting to lock" + lock;

    assertThat(first(dump(blocked, waits)).description()).isEqualTo("waiting for a lock (Stock)");
    assertThat(first(dump(blocked, waits)).blocker()).isNull();
    String compiled = waits.replace("on" + lock, "on <no object reference available>\n");
    assertThat(first(dump(blocked, compiled)).blocker()).isNull();
  }

  @Test
  void findsOwnerOfLockThatHasChangedHandsSinceTheDump() {
    String lock =
        PARK + "java.util.concurrent.locks.ReentrantLock.lock com.shop.Rates.get" + TOMCAT;
    String owner = thread("exec-1", POSTGRESQL + "com.shop.Rates.get" + TOMCAT);
    String waiter =
        thread("exec-2", lock).replace("#21", "#22") + "\t- parking to wait for  <0x07> (a Sync)\n";
    var requests = new RequestThreads(parse(waiter + "\n" + owner), List.of(), false);

    requests.addOwner(requests.withUnknownOwner().getFirst(), 22);

    assertThat(first(requests.dump()).root().description()).isEqualTo("waiting for PostgreSQL");
  }

  /** Java 21 gives no state for a virtual thread. */
  @Test
  void blamesBusyCarriersForVirtualThreadsThatSeemToWait() {
    String carrier = thread("ForkJoinPool-1-worker-1", "java.lang.VirtualThread.runContinuation");
    String virtual =
        """
        #31 "" virtual
              com.shop.Hasher.hash(Hasher.java:3)
              jdk.httpserver/com.sun.net.httpserver.Filter$Chain.doFilter(Filter.java:98)

        #32 "" virtual
              java.base/java.lang.VirtualThread.park(VirtualThread.java:596)
              java.base/sun.nio.ch.Poller.poll(Poller.java:102)
              com.shop.Billing.reserve(Billing.java:88)
              jdk.httpserver/com.sun.net.httpserver.Filter$Chain.doFilter(Filter.java:98)
        """;

    assertThat(new RequestThreads(parse(carrier), parse(virtual), true).dump().threads().keySet())
        .allMatch(thread -> thread.root().site().label().equals("Hasher.hash (line 3)"));
    assertThat(new RequestThreads(parse(carrier), parse(virtual), false).dump().threads().keySet())
        .extracting(SampledThread::activity)
        .containsExactly(Activity.RUNNING, Activity.SOCKET);
  }

  /** In Java 25, a thread whose data has arrived stays WAITING until a poller gets a carrier. */
  @Test
  void trustsStateOfVirtualThreadExceptOnSocketWhileCarriersAreBusy() {
    String virtual =
        """
        #31 "" virtual RUNNABLE 2026-01-01T00:00:00Z
            at com.shop.Hasher.hash(Hasher.java:3)
            at jdk.httpserver/com.sun.net.httpserver.Filter$Chain.doFilter(Filter.java:98)

        #32 "" virtual WAITING 2026-01-01T00:00:00Z
            at java.base/java.lang.VirtualThread.park(VirtualThread.java:738)
            at java.base/sun.nio.ch.Poller.poll(Poller.java:197)
            at com.shop.Billing.reserve(Billing.java:88)
            at jdk.httpserver/com.sun.net.httpserver.Filter$Chain.doFilter(Filter.java:98)

        #33 "" virtual WAITING 2026-01-01T00:00:00Z
            at java.base/java.lang.VirtualThread.park(VirtualThread.java:738)
            at java.base/java.util.concurrent.locks.ReentrantLock.lock(ReentrantLock.java:323)
            at com.shop.Rates.get(Rates.java:5)
            at jdk.httpserver/com.sun.net.httpserver.Filter$Chain.doFilter(Filter.java:98)
        """;

    assertThat(new RequestThreads(List.of(), parse(virtual), true).dump().threads().keySet())
        .extracting(SampledThread::activity)
        .containsExactly(Activity.RUNNING, Activity.CARRIER, Activity.LOCK);
    assertThat(new RequestThreads(List.of(), parse(virtual), false).dump().threads().keySet())
        .extracting(SampledThread::activity)
        .containsExactly(Activity.RUNNING, Activity.SOCKET, Activity.LOCK);
  }

  private static String thread(String name, String frames) {
    return Stream.of(frames.split(" +"))
        .map(frame -> "\tat " + frame + "(java.base@21.0.1/Source.java:7)\n")
        .collect(joining("", "\"" + name + "\" #21 [4711] daemon prio=5\n", ""));
  }

  private List<DumpedThread> parse(String text) {
    return new DumpParser(packages).parse(text.lines());
  }

  private ThreadDump dump(String... threads) {
    return new RequestThreads(parse(String.join("\n", threads)), List.of(), false).dump();
  }

  private static int users(ThreadDump dump) {
    assertThat(dump.users()).hasSize(1);
    return dump.users().values().iterator().next().count();
  }

  private static SampledThread first(ThreadDump dump) {
    return dump.threads().keySet().iterator().next();
  }
}
