package io.orcastrike.elasticsearch.internal.kibana;

import io.orcastrike.api.internal.Resources;

/**
 * The dashboards, as the file that Kibana 8.9 or newer imports. To change one, import it, edit it
 * there, export it, and put the export in place of the file; the ids must stay, so that an import
 * replaces the dashboards of an earlier version.
 *
 * <p>Safe for use by many threads.
 */
public final class DashboardFiles {
  /** The id of the overview dashboard. */
  static final String OVERVIEW = "2cdcb57a-02b4-30c2-9dc6-2b0a332ba6c9";

  private DashboardFiles() {}

  /** Returns Kibana's data views and dashboards: one saved object in each line (NDJSON). */
  public static String kibana() {
    return Resources.text("kibana.ndjson", DashboardFiles.class::getResourceAsStream);
  }
}
