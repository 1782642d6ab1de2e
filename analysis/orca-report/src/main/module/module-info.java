/** Result files, the HTML report, text summaries, comparison, baselines and capacity search. */
@SuppressWarnings(
    "requires-automatic") // the annotations for builders have no module name of their own
module io.orcastrike.report {
  requires transitive io.orcastrike.core;
  requires com.fasterxml.jackson.databind;
  requires com.fasterxml.jackson.datatype.jdk8;
  requires com.fasterxml.jackson.datatype.jsr310;
  requires jdk.httpserver;
  requires static io.soabase.recordbuilder.core;
  requires static java.compiler; // for what it generates
  requires static org.jspecify;

  exports io.orcastrike.report;
  exports io.orcastrike.report.capacity;
  exports io.orcastrike.report.compare;
  exports io.orcastrike.report.file;
  exports io.orcastrike.report.html;

  opens io.orcastrike.report.capacity to
      com.fasterxml.jackson.databind;
  opens io.orcastrike.report.compare to
      com.fasterxml.jackson.databind;
  opens io.orcastrike.report.file to
      com.fasterxml.jackson.databind;
  opens io.orcastrike.report.internal.capacity to
      com.fasterxml.jackson.databind;
  opens io.orcastrike.report.internal.history to
      com.fasterxml.jackson.databind;
}
