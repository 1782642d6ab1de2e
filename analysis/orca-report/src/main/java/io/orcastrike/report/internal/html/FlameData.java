package io.orcastrike.report.internal.html;

import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.result.Profile;
import io.orcastrike.shaded.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Writes profiles for the page's scripts: each name once, and stacks as numbers of names. */
final class FlameData {
  /** Limits the page's size, for all profiles together. Stacks that do not fit become one. */
  private static final int MAX_CHARACTERS = 350_000;

  private static final Pattern ESCAPED = Pattern.compile("[^ -~]|[<>&'\"\\\\]");
  private static final Box REST = new Box("more in result.json", "", "library");

  /**
   * A box of the graph.
   *
   * @param name in full; empty if the label is all there is
   */
  private record Box(String label, String name, String kind) {
    static Box of(Profile.Frame frame) {
      String line = frame.line() > 0 ? " (line " + frame.line() + ")" : "";
      return new Box(
          HtmlWriter.brief(frame.label()),
          HtmlWriter.brief(frame.type() + "." + frame.method() + line),
          frame.application() ? "application" : "library");
    }

    /** Returns about how many characters it takes in JSON, where an escape has six. */
    int size() {
      return 30 + ESCAPED.matcher(label + name).replaceAll("escape").length();
    }
  }

  private final JsonGenerator json;
  private final Map<Box, Integer> numbers = new LinkedHashMap<>();
  private int left;

  private FlameData(JsonGenerator json, int characters) {
    this.json = json;
    this.left = characters;
  }

  static void write(JsonGenerator json, List<Profile> profiles) throws IOException {
    json.writeArrayFieldStart("profiles");
    for (Profile profile : profiles) {
      new FlameData(json, MAX_CHARACTERS / profiles.size()).write(profile);
    }
    json.writeEndArray();
  }

  private void write(Profile profile) throws IOException {
    json.writeStartObject();
    json.writeObjectFieldStart("dumps");
    json.writeNumberField("slow", profile.slowDumps());
    json.writeNumberField("fast", profile.fastDumps());
    json.writeEndObject();
    json.writeArrayFieldStart("stacks");
    long slow = 0;
    long fast = 0;
    for (Profile.Stack stack : profile.stacks()) {
      List<Box> path = new ArrayList<>(stack.frames().stream().map(Box::of).toList());
      path.add(new Box(HtmlWriter.brief(stack.activity()), "", "activity"));
      int size =
          40 + path.stream().mapToInt(box -> numbers.containsKey(box) ? 5 : box.size()).sum();
      if (size <= left) {
        left -= size;
        writeStack(path, stack.slow(), stack.fast());
      } else {
        slow += stack.slow();
        fast += stack.fast();
      }
    }
    if (slow + fast > 0) {
      writeStack(List.of(REST), slow, fast);
    }
    json.writeEndArray();
    json.writeArrayFieldStart("boxes");
    for (Box box : numbers.keySet()) {
      json.writeArray(new String[] {box.label(), box.name(), box.kind()}, 0, 3);
    }
    json.writeEndArray();
    json.writeEndObject();
  }

  private void writeStack(List<Box> path, long slow, long fast) throws IOException {
    json.writeStartObject();
    json.writeNumberField("slow", slow);
    json.writeNumberField("fast", fast);
    json.writeArrayFieldStart("path");
    for (Box box : path) {
      json.writeNumber(numbers.computeIfAbsent(box, _ -> numbers.size()));
    }
    json.writeEndArray();
    json.writeEndObject();
  }
}
