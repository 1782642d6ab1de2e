package io.orcastrike.report.internal.html;

import io.orcastrike.result.Profile;
import io.orcastrike.result.Profile.CodePlace;
import io.orcastrike.result.Profile.Frame;
import io.orcastrike.result.Profile.Stack;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.TargetMetric.Kind;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.result.internal.FindingData;
import io.orcastrike.result.internal.ProfileData;
import io.orcastrike.result.internal.RunReportData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A made-up run of a Spring application whose pool runs empty. */
final class ProfiledRun {
  static final String FINDING =
      "Billing.reserve (line 88) held the database connections while waiting for PostgreSQL";

  private static final String POOL = "waiting for a connection";
  private static final String DATABASE = "waiting for PostgreSQL";
  private static final String SERVER =
      "java.lang.Thread.run org.apache.tomcat.util.threads.ThreadPoolExecutor$Worker.run"
          + " org.springframework.web.filter.OncePerRequestFilter.doFilter ";
  private static final String WEB =
      SERVER
          + "com.acme.web.TenantFilter.doFilter:31"
          + " org.springframework.web.servlet.FrameworkServlet.service ";
  private static final String PROXY = " org.springframework.aop.framework.CglibAopProxy.intercept ";
  private static final String ORDER = WEB + "com.acme.web.OrderController.checkout:54" + PROXY;
  private static final String LIST = WEB + "com.acme.web.CatalogController.list:27" + PROXY;
  private static final String HIKARI = "com.zaxxer.hikari.HikariDataSource.getConnection";
  private static final String QUERY =
      " org.hibernate.query.spi.AbstractSelectionQuery.list"
          + " org.postgresql.jdbc.PgPreparedStatement.executeQuery";

  /** In the slow seconds it has 35 threads on average, and in the fast ones 2. */
  static final List<Stack> STACKS =
      List.of(
          stack(ORDER + HIKARI, POOL, 560, 0),
          stack(LIST + HIKARI, POOL, 360, 0),
          stack(
              ORDER + "com.acme.order.Orders.place:41 com.acme.order.Billing.reserve:88" + QUERY,
              DATABASE,
              380,
              60),
          stack(LIST + "com.acme.catalog.Catalog.page:19" + QUERY, DATABASE, 20, 110),
          stack(
              ORDER
                  + "com.acme.order.Orders.place:47 com.acme.order.Shipping.quote:23"
                  + " org.springframework.web.client.RestTemplate.exchange",
              "waiting for an HTTP response",
              50,
              100),
          stack(WEB + "org.thymeleaf.TemplateEngine.process", "running", 30, 70));

  private static final Optional<String> NONE = Optional.empty();
  private static final String HOLDER = "Billing.reserve (line 88)";
  private static final List<CodePlace> PLACES =
      List.of(
          new CodePlace("Orders.place (line 40)", NONE, POOL, NONE, Optional.of(HOLDER), 23, 0),
          new CodePlace(HOLDER, NONE, DATABASE, NONE, NONE, 9.5, 0.35),
          new CodePlace(
              "Mail.send (line 7)",
              Optional.of("<mail>"),
              "using the CPU",
              Optional.of("Mime.encode"),
              NONE,
              2,
              2));

  private ProfiledRun() {}

  static Profile profile(String source, int slowDumps, List<Stack> stacks) {
    List<CodePlace> places = slowDumps == 0 ? List.of() : PLACES;
    return new ProfileData(source, slowDumps, 170, 0.003, Duration.ofMillis(12), places, stacks);
  }

  static RunReport of() {
    return of(List.of(profile("shop:9010", 40, STACKS)));
  }

  static RunReport of(List<Profile> profiles) {
    RunReport run = ProbedRun.of(List.of());
    List<TargetSeries> series = new ArrayList<>(run.targetSeries().subList(0, 4));
    for (String activity :
        List.of("asleep", "waiting for a lock", "reading a file", DATABASE, POOL)) {
      int threads = activity.equals(POOL) ? 23 : activity.equals(DATABASE) ? 10 : 0;
      series.add(
          ProbedRun.series(
              "jvm_request_threads{activity=\"%s\"}".formatted(activity),
              Kind.WAITING,
              activity,
              60,
              second -> second >= 30 && second < 40 ? threads : 0));
    }
    return RunReportData.toBuilder(run)
        .targetSeries(series)
        .findings(
            List.of(
                FindingData.builder(FINDING, series.getLast().metric(), 0.9)
                    .evidence(
                        List.of(
                            "called from Orders.place (line 41), from OrderController.checkout"
                                + " (line 54)",
                            "23 threads were waiting for a connection from HikariPool-1 (size 10)",
                            "while p95 was above 2 s"))
                    .build()))
        .profiles(profiles)
        .build();
  }

  /** Returns a stack from names with blanks between them; the application's have a line. */
  static Stack stack(String frames, String activity, long slow, long fast) {
    return new Stack(
        Stream.of(frames.split(" ")).map(ProfiledRun::frame).toList(), activity, slow, fast);
  }

  private static Frame frame(String text) {
    String[] parts = text.split(":", 2);
    int dot = parts[0].lastIndexOf('.');
    int line = parts.length > 1 ? Integer.parseInt(parts[1]) : 0;
    return new Frame(parts[0].substring(0, dot), parts[0].substring(dot + 1), line, line > 0);
  }
}
