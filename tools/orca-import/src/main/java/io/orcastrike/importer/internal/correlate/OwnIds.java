package io.orcastrike.importer.internal.correlate;

import io.orcastrike.importer.internal.read.Exchange;
import io.orcastrike.importer.internal.read.Field;
import io.orcastrike.importer.internal.read.JsonScalars;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the ids that a browser has made up for the things that it created. A UUID that no response
 * had may as well be a constant of the page, such as the id of a project. So it counts only if the
 * call that first sends it creates something under that id.
 *
 * <p>Calls must be taken in order. Used by one thread.
 */
final class OwnIds {
  private static final Pattern ID = Pattern.compile("(?<kind>.*) (id|uuid|guid)");

  private final Set<String> unsent;

  /** Starts with the random UUIDs that were sent before any response had them. */
  OwnIds(Set<String> newUuids) {
    this.unsent = new HashSet<>(newUuids);
  }

  /** Returns the ids that were made up for a call, each named for a variable. */
  List<Field> of(Exchange call) {
    List<Field> ids = new ArrayList<>();
    if (!unsent.isEmpty() && call.isWrite()) {
      String path = call.uri().getRawPath();
      Field last = Names.segments(path.replaceFirst("/$", "")).getLast();
      if (call.method().equals("PUT") && call.status() == 201 && unsent.remove(last.value())) {
        ids.add(last);
      }
      for (Field field : topLevelFields(call)) {
        String uuid = field.value();
        boolean isNew =
            unsent.contains(uuid) && !path.contains(uuid) && !call.header("Cookie").contains(uuid);
        if (isNew && identifiesWrite(field, call)) {
          unsent.remove(uuid);
          ids.add(
              field.name().length() <= "uuid".length()
                  ? new Field(Names.noun(path) + " id", uuid)
                  : field);
        }
      }
    }
    call.sentUuids().forEach(unsent::remove);
    return ids;
  }

  private static List<Field> topLevelFields(Exchange write) {
    List<Field> fields = new ArrayList<>(write.form());
    JsonScalars.values(write.body())
        .forEach(
            (pointer, value) -> {
              if (pointer.lastIndexOf('/') == 0) {
                fields.add(new Field(pointer.substring(1), value));
              }
            });
    return fields;
  }

  /**
   * Tells whether a field names the write itself, or something that the answer shows as created.
   */
  private static boolean identifiesWrite(Field field, Exchange write) {
    String words = Secrets.words(field.name());
    if (words.endsWith(" idempotency key")) {
      return true;
    }
    Matcher id = ID.matcher(words);
    if (!id.matches()) {
      return false;
    }
    String kind = id.group("kind").replace(" ", "");
    String location = write.responseHeaders().getOrDefault("Location", write.finalUri().toString());
    String noun = Names.noun(write.uri().getPath());
    boolean isAboutPath =
        Secrets.words(noun).endsWith(id.group("kind")) || Names.kind(noun).equals(kind);
    boolean isRepeated =
        write.responseBody().contains(field.value()) || location.contains(field.value());
    if (write.status() == 201) {
      String created = JsonScalars.values(write.responseBody()).get("/id");
      return field.value().equals(created)
          || location.endsWith("/" + field.value())
          || (isAboutPath && (isRepeated || created == null));
    }
    // Without 201, the path must say that the write creates, or the field must say what.
    boolean creates =
        Names.action(write)
            .map(action -> action.matches("(create|add) (?!to ).*"))
            .orElse(!kind.isEmpty());
    return write.method().equals("POST")
        && write.status() < 400
        && isAboutPath
        && creates
        && isRepeated;
  }
}
