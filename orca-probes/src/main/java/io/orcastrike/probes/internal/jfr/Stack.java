package io.orcastrike.probes.internal.jfr;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordedStackTrace;

/**
 * A thread's stack, innermost frame first.
 *
 * @param truncated whether it was deeper than Flight Recorder records
 */
record Stack(List<Frame> frames, boolean truncated) {
  private static final Pattern JDK = Pattern.compile("(javax?|jdk|sun|com\\.sun|kotlin|scala)\\.");

  /** Widespread libraries. Their callers say more about an application than they do. */
  private static final Pattern LIBRARY =
      Pattern.compile(
          "(jakarta|reactor|okhttp3|okio|feign|retrofit2|redis|oracle|kotlinx|tools\\.jackson"
              + "|ch\\.qos|org\\.(springframework|apache|hibernate|eclipse|jboss|glassfish|slf4j"
              + "|postgresql|mariadb|h2|jooq|bouncycastle)|com\\.(zaxxer|mysql|mongodb|google"
              + "|fasterxml)|io\\.(netty|grpc|vertx|quarkus|smallrye|agroal|undertow|lettuce"
              + "|micrometer|opentelemetry|micronaut|helidon))\\.");

  /** Frames below which a server handles a request. */
  private static final Pattern DISPATCHER =
      Pattern.compile(
          "(jakarta|javax)\\.servlet\\.|org\\.apache\\.catalina\\.connector\\.CoyoteAdapter"
              + "|org\\.springframework\\.web\\.(servlet|method|filter|reactive\\.result)\\."
              + "|com\\.sun\\.net\\.httpserver\\.Filter|org\\.eclipse\\.jetty\\.server\\.Server\\."
              + "|io\\.undertow\\.server\\.Connectors|io\\.grpc\\.stub\\.ServerCalls"
              + "|io\\.netty\\.channel\\.AbstractChannelHandlerContext\\.\\w+ChannelRead"
              + "|io\\.vertx\\.ext\\.web\\.|org\\.jboss\\.resteasy\\.(core|reactive\\.server)\\."
              + "|org\\.glassfish\\.jersey\\.server\\.|io\\.helidon\\.webserver\\.http\\.");

  /** A method of a class, which has its full name. */
  record Frame(String type, String method) {
    Frame {
      type = Site.clipped(type);
      method = Site.clipped(method);
    }

    boolean isJdk() {
      return JDK.matcher(type).lookingAt();
    }

    /** Tells whether its full name, {@code java.lang.Thread.run}, starts with a match. */
    boolean is(Pattern pattern) {
      return pattern.matcher(type + "." + method).lookingAt();
    }

    String topLevelType() {
      int nested = type.indexOf('$');
      return nested > 0 ? type.substring(0, nested) : type;
    }

    /** Returns the first two parts of the package, such as {@code org.bouncycastle}. */
    String vendor() {
      int second = type.indexOf('.', type.indexOf('.') + 1);
      return type.substring(0, second > 0 ? second : type.indexOf('.') + 1);
    }

    /**
     * Returns the method in whose source the code is, also for a lambda, with its nested classes.
     */
    String sourceMethod() {
      String[] parts = method.split("\\$", -1);
      String name = parts.length > 2 && parts[0].equals("lambda") ? parts[1] : method;
      if (type.indexOf('$') < 0) {
        return name;
      }
      return Stream.of(type.split("\\$"))
          .skip(1)
          .filter(nested -> !nested.isEmpty() && Character.isUpperCase(nested.charAt(0)))
          .map(nested -> nested + ".")
          .collect(joining("", "", name));
    }

    /** Returns {@code Cart.add}. */
    String label() {
      return simpleName(topLevelType()) + "." + sourceMethod();
    }
  }

  /** Leaves out the generated classes of lambdas and proxies. */
  static Stack of(RecordedStackTrace trace) {
    return new Stack(
        trace.getFrames().stream()
            .map(RecordedFrame::getMethod)
            .filter(method -> method != null && method.getType() != null)
            .map(method -> new Frame(method.getType().getName(), method.getName()))
            .filter(frame -> !frame.type().contains("$$"))
            .toList(),
        trace.isTruncated());
  }

  static String simpleName(String type) {
    return type.substring(type.lastIndexOf('.') + 1);
  }

  boolean has(Pattern pattern) {
    return frames.stream().anyMatch(frame -> frame.is(pattern));
  }

  /** Tells whether it is known to handle a request. Background loops have shallow stacks. */
  boolean handlesRequest() {
    return truncated || has(DISPATCHER);
  }

  /** Returns the innermost frame outside the JDK. */
  Optional<Frame> site() {
    return frames.stream().filter(frame -> !frame.isJdk()).findFirst();
  }

  /** Returns the frames that the site has called. */
  Stack insideJdk() {
    return new Stack(frames.stream().takeWhile(Frame::isJdk).toList(), false);
  }

  /** Returns the frames that the application has called, up to the server's at most. */
  Stack insideLibraries() {
    return new Stack(
        frames.stream()
            .takeWhile(frame -> (frame.isJdk() || frame.is(LIBRARY)) && !frame.is(DISPATCHER))
            .toList(),
        false);
  }

  /** Returns {@code ", called from Cart.add"} for the application's next frame, or nothing. */
  String callerOf(Frame callee) {
    return frames.stream()
        .skip(frames.indexOf(callee))
        .takeWhile(frame -> !frame.is(DISPATCHER))
        .filter(frame -> !frame.isJdk() && !frame.is(LIBRARY))
        .filter(frame -> !frame.topLevelType().equals(callee.topLevelType()))
        .findFirst()
        .map(frame -> ", called from " + frame.label())
        .orElse("");
  }
}
