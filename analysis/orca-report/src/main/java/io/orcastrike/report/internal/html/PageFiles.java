package io.orcastrike.report.internal.html;

import io.orcastrike.api.internal.Resources;
import io.orcastrike.api.internal.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/** The style sheet and the scripts that each page carries, each as one text. */
final class PageFiles {
  private static final List<String> STYLES = List.of("uplot/uPlot.min.css", "page.css");

  private static final List<String> SCRIPTS =
      List.of(
          "figures",
          "histogram",
          "courses",
          "theme",
          "charts",
          "heatmap",
          "curve",
          "filter",
          "lanes",
          "flames",
          "tables",
          "zoom",
          "page");

  /** The startup scripts, for embedded data or for data from a server. */
  private static final List<String> BEGIN = List.of("begin");

  private static final List<String> BEGIN_LIVE = List.of("live", "stop-buttons");

  private PageFiles() {}

  static String style() {
    StringBuilder style = new StringBuilder();
    STYLES.forEach(name -> style.append(read(name)).append('\n'));
    return style.toString();
  }

  static String script(boolean isLive, boolean hasFlames) {
    StringBuilder script = new StringBuilder();
    script.append(license("uPlot", "uplot")).append(library("uplot/uPlot.iife.min.js"));
    if (hasFlames) {
      script.append(license("d3", "d3-selection")).append(license("d3-ease", "d3-ease"));
      script.append(license("d3-flame-graph, Copyright 2018 Martin Spier", "d3-flame-graph"));
      script.append(library("d3-selection/d3-selection.min.js"));
      script.append(library("d3-flame-graph/d3-flamegraph.min.js"));
    }
    script.append("(function () {\n'use strict';\n");
    for (List<String> names : List.of(SCRIPTS, isLive ? BEGIN_LIVE : BEGIN)) {
      names.forEach(name -> script.append(read("scripts/" + name + ".js")).append('\n'));
    }
    return script.append("})();\n").toString();
  }

  /** Returns a library's licence as a comment, which must accompany every copy. */
  private static String license(String title, String folder) {
    return "/*! %s\n%s\n*/\n".formatted(title, read(folder + "/LICENSE").strip());
  }

  private static String library(String name) {
    return read(name) + "\n;\n";
  }

  /** Returns the Content Security Policy hash of a script or style sheet. */
  static String hash(String text) {
    byte[] hash = Sha256.of(text.getBytes(StandardCharsets.UTF_8));
    return "'sha256-%s'".formatted(Base64.getEncoder().encodeToString(hash));
  }

  private static String read(String name) {
    return Resources.text(name, PageFiles.class::getResourceAsStream).replace("\r", "");
  }
}
