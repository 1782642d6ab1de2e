package io.orcastrike.probes.internal.threads;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the output of jcmd's {@code Thread.print} and {@code Thread.dump_to_file}, as of Java 17 to
 * 25. Lines that it does not know are skipped.
 *
 * <p>Used by one thread.
 */
final class DumpParser {
  private static final int MAX_CACHED = 20_000;
  private static final int MAX_LINE = 1_000;
  private static final Pattern PRINTED = Pattern.compile("\"(.*)\" #(\\d{1,18}) .*");
  private static final Pattern FILED =
      Pattern.compile("#(\\d{1,18}) \".*\"( virtual)?(?: ([A-Z_]+) \\S+)?");

  /** A loader and a module may precede the class. */
  private static final Pattern FRAME =
      Pattern.compile("(?:at )?(?:[^/($]*/){0,2}([^( ]+)\\.([^.(]+)\\(.*?(?::(\\d{1,9}))?\\)");

  /** {@code <0x7f00> (a java.lang.Object)} or {@code <java.lang.Object@1b2c>}. */
  private static final Pattern MONITOR =
      Pattern.compile("- ([a-z() -]+?) +<(([^@>]*)[^>]*)>(?: \\(a (?:\\S+ for )?(.*)\\))?");

  private static final String UNKNOWN_MONITOR = "no object reference available";
  private static final String STATE = "java.lang.Thread.State: ";

  private final List<String> packages;
  private final Map<String, Optional<ClassifiedFrame>> frames = new HashMap<>();

  DumpParser(List<String> packages) {
    this.packages = packages;
  }

  List<DumpedThread> parse(Stream<String> lines) {
    List<DumpedThread> threads = new ArrayList<>();
    DumpedThread current = null;
    boolean inDeadlocks = false;
    Set<String> deadlocked = new HashSet<>();
    for (String line : (Iterable<String>) lines::iterator) {
      if (line.length() > MAX_LINE) {
        continue;
      }
      inDeadlocks |= line.startsWith("Found one Java-level deadlock");
      if (inDeadlocks) {
        if (line.startsWith("\"") && deadlocked.size() < threads.size()) {
          deadlocked.add(line);
        }
      } else if (line.isEmpty() || !Character.isWhitespace(line.charAt(0))) {
        current = header(line).orElse(null);
        if (current != null) {
          threads.add(current);
        }
      } else if (current != null) {
        read(current, line.strip());
      }
    }
    for (DumpedThread thread : threads) {
      thread.isDeadlocked =
          !thread.awaited.isEmpty() && deadlocked.contains('"' + thread.name + "\":");
    }
    return threads;
  }

  private static Optional<DumpedThread> header(String line) {
    Matcher printed = PRINTED.matcher(line);
    if (printed.matches()) {
      return Optional.of(new DumpedThread(Long.parseLong(printed.group(2)), printed.group(1)));
    }
    Matcher filed = FILED.matcher(line);
    if (!filed.matches() || filed.group(2) == null) {
      return Optional.empty(); // the other dump knows more about platform threads
    }
    DumpedThread thread = new DumpedThread(Long.parseLong(filed.group(1)), "");
    thread.isVirtual = true;
    thread.state = filed.group(3) == null ? "" : filed.group(3);
    return Optional.of(thread);
  }

  private void read(DumpedThread thread, String line) {
    if (line.startsWith("- waiting on the Class initialization monitor")) {
      thread.monitorType = "class initialization";
    } else if (line.startsWith("- ")) {
      readMonitor(thread, line);
    } else if (line.startsWith(STATE)) {
      thread.state = line.substring(STATE.length()).split(" ", 2)[0];
    } else if (line.startsWith("Mounted virtual thread")) {
      thread.frames.clear();
    } else {
      if (frames.size() >= MAX_CACHED) {
        frames.clear();
      }
      Optional<ClassifiedFrame> frame = frames.computeIfAbsent(line, this::frame);
      frame.ifPresent(thread.frames::add);
      thread.isCarrying |= frame.isPresent() && frame.get().is(Role.CARRIER);
    }
  }

  private Optional<ClassifiedFrame> frame(String line) {
    Matcher frame = FRAME.matcher(line);
    if (!frame.matches() || ClassifiedFrame.isGenerated(frame.group(1))) {
      return Optional.empty();
    }
    int number = frame.group(3) == null ? 0 : Integer.parseInt(frame.group(3));
    return Optional.of(ClassifiedFrame.of(frame.group(1), frame.group(2), number, packages));
  }

  /** A thread in {@code Object.wait} lists the monitor that it has released as locked. */
  private static void readMonitor(DumpedThread thread, String line) {
    Matcher monitor = MONITOR.matcher(line);
    if (!monitor.matches()) {
      return;
    }
    String verb = monitor.group(1);
    String address = monitor.group(2);
    if (!verb.equals("locked") || thread.awaited.equals(UNKNOWN_MONITOR)) {
      thread.awaited = address;
    } else if (!address.equals(thread.awaited)) {
      thread.heldMonitors.add(address);
    }
    if (verb.equals("waiting to lock") || verb.startsWith("waiting to re-lock")) {
      String type = monitor.group(4) == null ? monitor.group(3) : monitor.group(4);
      thread.monitorType =
          type.startsWith("[")
              ? "array"
              : ClassifiedFrame.clipped(ClassifiedFrame.simpleName(type));
    }
  }
}
