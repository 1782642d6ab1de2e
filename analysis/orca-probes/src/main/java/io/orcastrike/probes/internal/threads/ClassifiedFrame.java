package io.orcastrike.probes.internal.threads;

import static java.util.stream.Collectors.toCollection;

import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.probes.internal.profile.Peer;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.result.Profile.Frame;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A frame with all that its name tells, which is worked out once.
 *
 * @param location its class, method and line
 * @param library such as {@code org.hibernate}, or {@code the JDK}
 */
record ClassifiedFrame(Frame location, Set<Role> roles, Optional<Peer> peer, String library) {
  private static final int MAX_NAME = 200;
  private static final Pattern LAMBDA = Pattern.compile("lambda\\$(\\w+)\\$.*");
  private static final Pattern LIBRARY =
      Pattern.compile("(org\\.(apache|eclipse)|com\\.google|(com|io)\\.github|[^.]*)(\\.[^.]*)?");

  /**
   * Describes a frame.
   *
   * @param packages the application's; if empty, all but the JDK and well-known libraries
   */
  static ClassifiedFrame of(String fullType, String fullMethod, int line, List<String> packages) {
    String type = clipped(fullType);
    String method = clipped(fullMethod);
    String name = type + "." + method;
    Set<Role> roles =
        Stream.of(Role.values())
            .filter(role -> role.matches(name))
            .collect(toCollection(() -> EnumSet.noneOf(Role.class)));
    boolean isOwn =
        packages.isEmpty()
            ? !roles.contains(Role.JDK) && !roles.contains(Role.LIBRARY)
            : packages.stream().anyMatch(own -> type.startsWith(own + "."));
    Matcher lambda = LAMBDA.matcher(method);
    Matcher library = LIBRARY.matcher(type);
    return new ClassifiedFrame(
        new Frame(
            type,
            lambda.matches() ? lambda.group(1) : method,
            isOwn ? Math.max(0, line) : 0,
            isOwn),
        roles,
        Peer.of(name),
        !roles.contains(Role.JDK) && library.lookingAt() ? library.group() : "the JDK");
  }

  /** Tells whether a class is a lambda's or a proxy, whose name differs between starts. */
  static boolean isGenerated(String type) {
    return Stream.of(
            "$$",
            "$Proxy",
            "$HibernateProxy",
            "_Subclass",
            "_ClientProxy",
            "$quarkusrestinvoker$",
            "java.lang.invoke.")
        .anyMatch(type::contains);
  }

  static String clipped(String name) {
    return TextClipper.name(name, MAX_NAME);
  }

  static String simpleName(String type) {
    return type.substring(type.lastIndexOf('.') + 1);
  }

  /** Returns the full name of its method. */
  String name() {
    return location.type() + "." + location.method();
  }

  Site asSite() {
    return new Site(name(), location.label());
  }

  boolean is(Role role) {
    return roles.contains(role);
  }

  /** Tells whether it is in the same method, and not at an earlier line. */
  boolean isAtOrAfter(ClassifiedFrame other) {
    return location.line() >= other.location.line()
        && location.method().equals(other.location.method())
        && location.type().equals(other.location.type());
  }

  /** Tells whether it is in the same method, at an earlier line. */
  boolean isBefore(ClassifiedFrame other) {
    return location.line() < other.location.line() && other.isAtOrAfter(this);
  }

  /** Tells whether it is in a client, or in code that every call to a client passes through. */
  boolean isPlumbing() {
    return peer.isPresent() || is(Role.JDK) || is(Role.SERVER) || is(Role.BORROWED);
  }

  boolean isApplication() {
    return location.application();
  }
}
