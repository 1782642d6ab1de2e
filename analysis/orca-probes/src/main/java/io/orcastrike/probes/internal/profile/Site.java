package io.orcastrike.probes.internal.profile;

import io.orcastrike.result.Profile.Frame;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Where a thread is: the application's innermost method, or else a library or its filter.
 *
 * @param method identifies it, whatever the line
 * @param line 0 if it is unknown
 * @param label such as {@code Cart.add (line 12)}
 * @param path the application's frames, from the handler down to this one; none in a library
 */
public record Site(String method, int line, String label, List<Frame> path) {
  /** Creates a site without a line or callers. */
  public Site(String method, String label) {
    this(method, 0, label, List.of());
  }

  /** Returns the site at the end of a path, which must not be empty. */
  public static Site of(List<Frame> path) {
    Frame last = path.getLast();
    return new Site(name(last), last.line(), last.label(), List.copyOf(path));
  }

  /** Returns the full name of the application's outermost method; or empty. */
  public String handler() {
    return path.isEmpty() ? "" : name(path.getFirst());
  }

  /** Returns the handler as a label, with its line; or empty. */
  public String entry() {
    return path.isEmpty() ? "" : path.getFirst().label();
  }

  /** Returns the last index of a method in the path; -1 if it is not there. */
  public int depthOf(String name) {
    return path.stream().map(Site::name).toList().lastIndexOf(name);
  }

  /** Returns the methods of the path, without wrappers that only run a lambda of their caller. */
  public List<String> methods() {
    List<String> all = path.stream().map(Site::name).toList();
    List<String> methods = new ArrayList<>();
    for (int at = 0; at < all.size(); at = all.lastIndexOf(all.get(at)) + 1) {
      methods.add(all.get(at));
    }
    return methods;
  }

  /** Returns the label of the nearest caller that is another method; or empty. */
  public String caller() {
    return nearest(frame -> !name(frame).equals(method));
  }

  /** Returns the label of the nearest caller in another top-level class; or empty. */
  public String outsideCaller() {
    return nearest(frame -> !topLevelType(frame).equals(topLevelType(path.getLast())));
  }

  private String nearest(Predicate<Frame> wanted) {
    return path.reversed().stream().filter(wanted).findFirst().map(Frame::label).orElse("");
  }

  private static String name(Frame frame) {
    return frame.type() + "." + frame.method();
  }

  /** Returns the class that a frame's own is nested in, or else its own. */
  public static String topLevelType(Frame frame) {
    int nested = frame.type().indexOf('$');
    return nested > 0 ? frame.type().substring(0, nested) : frame.type();
  }

  /** Returns a copy without secrets. */
  public Site masked(UnaryOperator<String> mask) {
    return new Site(mask.apply(method), line, mask.apply(label), masked(path, mask));
  }

  static List<Frame> masked(List<Frame> frames, UnaryOperator<String> mask) {
    return frames.stream()
        .map(
            at ->
                new Frame(
                    mask.apply(at.type()), mask.apply(at.method()), at.line(), at.application()))
        .toList();
  }
}
