package io.orcastrike.probes.internal.threads;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the text of a dump says about one thread. A monitor or lock is known by its address. */
final class DumpedThread {
  /** Spring names the consumers of one listener like "orders-0-C-1" and "orders-1-C-1". */
  private static final Pattern KAFKA_CONSUMER = Pattern.compile("-\\d+-C-\\d+$");

  final long id;
  final String name;
  final List<ClassifiedFrame> frames = new ArrayList<>();
  final Stack stack = new Stack(frames);
  final Set<String> heldMonitors = new HashSet<>();
  boolean isVirtual;

  /** Whether it is a carrier with a virtual thread on it, whose frames newer JVMs show here. */
  boolean isCarrying;

  boolean isDeadlocked;

  /** A name of {@link Thread.State}, or empty if the dump has none. */
  String state = "";

  /** The monitor or synchronizer that it waits for, or empty. */
  String awaited = "";

  /** The class of the monitor that it waits to enter, or empty. */
  String monitorType = "";

  DumpedThread(long id, String name) {
    this.id = id;
    this.name = name;
  }

  boolean handlesRequest() {
    return stack.has(Role.DISPATCHER)
        || (stack.has(Role.NETTY_READ) && frames.stream().anyMatch(ClassifiedFrame::isApplication));
  }

  /** The JDK starts each of these threads when a virtual thread first needs it. */
  boolean servesVirtualThreads() {
    return isCarrying || name.startsWith("VirtualThread-") || name.equals("Read-Poller");
  }

  boolean isListener() {
    return stack.has(Role.LISTENER);
  }

  boolean isParked() {
    return stack.topIs(Role.PARK) || stack.topIs(Role.UNMOUNTED);
  }

  /** Returns its name without the number at its end, which the threads of a pool share. */
  String pool() {
    if (isVirtual) {
      return isListener() ? "virtual message listeners" : "a virtual thread executor";
    }
    Matcher consumer = KAFKA_CONSUMER.matcher(name);
    if (consumer.find()) {
      return ClassifiedFrame.clipped(name.substring(0, consumer.start()));
    }
    int end = name.length();
    while (end > 0 && Character.isDigit(name.charAt(end - 1))) {
      end--;
    }
    while (end > 0 && "-_ #".indexOf(name.charAt(end - 1)) >= 0) {
      end--;
    }
    return end == 0 ? "an unnamed pool" : ClassifiedFrame.clipped(name.substring(0, end));
  }
}
