package io.orcastrike.importer;

import io.orcastrike.importer.internal.read.Curl;
import io.orcastrike.importer.internal.read.Har;
import io.orcastrike.importer.internal.read.Visit;
import io.orcastrike.importer.internal.write.Mark;
import io.orcastrike.importer.internal.write.TestWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * A load test generated from a recording. Whatever the recording contains is only text in the test,
 * never code.
 *
 * @param source the Java source of the test's class
 * @param users the test data in CSV, to be saved beside the class as {@code <type>.csv}; empty:
 *     none
 * @param secrets the names of the secrets that the test asks for
 * @param hosts the origins that it calls besides the target, by the names of their parameters
 * @param calls the number of calls
 * @param leftOut the number of omitted calls, by kind
 * @param differences how its requests differ from the recorded ones, one sentence each
 * @param isSanitized whether the recording has no cookies and tokens, perhaps since they were left
 *     out
 */
public record TestFromRecording(
    String source,
    String users,
    List<String> secrets,
    Map<String, String> hosts,
    int calls,
    Map<String, Integer> leftOut,
    List<String> differences,
    boolean isSanitized) {

  /**
   * Generates a test from a HAR.
   *
   * @param type the simple name of the test's class
   * @param hosts names of hosts whose calls are wanted although they look like third parties
   * @param withResources whether pages load their images, scripts and styles
   * @throws IOException if the file is not a HAR, or has no usable call
   * @throws IllegalArgumentException if {@code type} is not a class name
   */
  public static TestFromRecording ofHar(
      Path har, String type, Collection<String> hosts, boolean withResources) throws IOException {
    Visit visit = Visit.of(Har.read(har), hosts);
    if (visit.exchanges().isEmpty()) {
      throw new IOException("the recording contains no page or API requests");
    }
    return of(visit, type, withResources);
  }

  /**
   * Generates a test from curl commands whose files are in the working directory.
   *
   * @throws IllegalArgumentException naming an option or shell syntax that cannot be reproduced
   */
  public static TestFromRecording ofCurl(String commands, String type) {
    return ofCurl(commands, type, Path.of(""));
  }

  /**
   * Generates a test from one or more curl commands, quoted for bash or cmd.exe.
   *
   * @param type the simple name of the test's class
   * @param directory where the files are that the commands name, as in {@code -d @cart.json}
   * @throws IllegalArgumentException naming an option or shell syntax that cannot be reproduced
   */
  public static TestFromRecording ofCurl(String commands, String type, Path directory) {
    return of(Visit.ofAll(Curl.read(commands, directory)), type, false);
  }

  /**
   * Lists the recorded values that a generated test sends unchanged although they look
   * session-specific, as lines under a heading. Returns an empty list if there are none.
   *
   * @param file the name of the source file, for display
   * @param source the test, which may have been edited since
   */
  public static List<String> describeRecordedValues(String file, String source) {
    return Mark.describe(file, source);
  }

  private static TestFromRecording of(Visit visit, String type, boolean withResources) {
    TestWriter writer = new TestWriter(visit, type, withResources);
    return new TestFromRecording(
        writer.source(),
        writer.users(),
        writer.secrets(),
        writer.hosts(),
        visit.exchanges().size(),
        visit.leftOut(),
        writer.differences(),
        visit.isSanitized());
  }
}
