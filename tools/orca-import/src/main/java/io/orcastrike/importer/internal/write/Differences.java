package io.orcastrike.importer.internal.write;

import io.orcastrike.importer.internal.correlate.Names;
import io.orcastrike.importer.internal.correlate.Variables;
import io.orcastrike.importer.internal.read.Exchange;
import io.orcastrike.importer.internal.read.RecordedBody;
import io.orcastrike.importer.internal.read.RecordedBody.InFile;
import io.orcastrike.importer.internal.read.RecordedBody.Inline;
import io.orcastrike.importer.internal.read.RecordedBody.Multipart;
import io.orcastrike.importer.internal.read.Visit;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Describes how the requests of a test differ from the recorded ones. */
final class Differences {
  /** A URL that the client sends as it is, unless its path has a {@link #STRAY_PERCENT}. */
  private static final Pattern LEGAL_URL =
      Pattern.compile("\\w+://[^/?]*[!-~&&[^?\"<>\\\\^`{|}\\[\\]]]*(\\?[!-~]*)?");

  private static final Pattern STRAY_PERCENT = Pattern.compile("^[^?]*%(?!\\p{XDigit}{2})");
  private static final Pattern LEGAL_ORIGIN =
      Pattern.compile("\\w+://([\\w.-]+|\\[.*])(:\\d{1,5})?");

  private Differences() {}

  /**
   * Returns one sentence for each difference.
   *
   * @param ofTiming those in when the calls are sent
   */
  static List<String> of(
      Visit visit, RequestHeaders headers, Variables variables, List<String> ofTiming) {
    Set<String> all = new LinkedHashSet<>(headers.differences(variables.cookies()));
    if (visit.isSanitized()
        && visit.exchanges().stream()
            .anyMatch(each -> each.headers().containsKey("Authorization"))) {
      all.add("Authorization is a guess: the scripts' calls send the token of an earlier response");
    }
    if (!variables.times().isEmpty()) {
      all.add("times that move with the clock: " + String.join(", ", variables.times()));
    }
    all.addAll(ofTiming);
    visit.origins().stream()
        .filter(origin -> !LEGAL_ORIGIN.matcher(origin).matches())
        .forEach(origin -> all.add("the test needs a valid host instead of " + origin));
    for (Exchange each : visit.exchanges()) {
      List<String> own = new ArrayList<>(each.differences());
      if (!LEGAL_URL.matcher(each.address()).matches()
          || STRAY_PERCENT.matcher(each.address()).find()) {
        own.add("characters that are illegal in a URL are percent-encoded");
      }

      files(each.content()).forEach(file -> own.add("the test needs the file " + file));
      own.forEach(what -> all.add(Names.request(each) + ": " + what));
    }
    return List.copyOf(all);
  }

  private static Stream<String> files(RecordedBody body) {
    return switch (body) {
      case Inline _ -> Stream.empty();
      case InFile file -> Stream.of(file.path());
      case Multipart form -> form.parts().stream().flatMap(part -> files(part.content()));
    };
  }
}
