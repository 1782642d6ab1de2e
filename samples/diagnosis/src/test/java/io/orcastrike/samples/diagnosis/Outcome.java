package io.orcastrike.samples.diagnosis;

import io.orcastrike.samples.diagnosis.faults.Site;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How the findings of a run compare with what was planted. The README defines each. */
enum Outcome {
  RIGHT,
  INNOCENT,
  MISSED,
  NOT_SLOW,
  QUIET,
  FALSE_ALARM,
  NOT_PASSED;

  private static final Pattern METHOD = Pattern.compile("\\b[A-Z][\\w$]*\\.[a-z][\\w$]*");
  private static final Pattern THREAD_POOL =
      Pattern.compile("(?i)thread pool|all \\d+ (\\w+ )?threads");

  /** Judges the first finding of a slow run, which is empty if there is none. */
  static Outcome of(Draw draw, String finding) {
    Matcher methods = METHOD.matcher(finding);
    String first = methods.find() ? methods.group() : "";
    String planted = draw.site().toString();
    boolean namesResource =
        switch (draw.fault()) {
          case SMALL_POOL, CONNECTION_LEAK -> finding.contains("HikariPool");
          case ROW_LOCK -> finding.contains("HikariPool") && finding.contains(planted);
          case FULL_THREAD_POOL -> THREAD_POOL.matcher(finding).find();
          case FULL_HEAP -> finding.contains("heap");
          default -> false;
        };
    if (first.equals(planted) || namesResource) {
      return RIGHT;
    }
    boolean business = Arrays.stream(Site.values()).map(Site::toString).anyMatch(first::equals);
    return business || first.startsWith("SearchIndexer.") ? INNOCENT : MISSED;
  }
}
