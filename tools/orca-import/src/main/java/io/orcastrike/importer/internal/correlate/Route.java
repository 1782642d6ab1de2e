package io.orcastrike.importer.internal.correlate;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import io.orcastrike.importer.internal.read.Exchange;
import io.orcastrike.importer.internal.read.Field;
import java.util.Map;
import java.util.Set;

/**
 * What a call is about. It is worked out once, since each id is compared with all earlier calls.
 *
 * @param subject the kind of thing
 * @param isChange whether it may create something
 * @param kindsInPath what each segment of its path would identify, by the segment
 */
record Route(
    String subject, boolean isDelete, boolean isChange, Map<String, Set<String>> kindsInPath) {
  static Route of(Exchange call, boolean isLogin) {
    boolean isDelete =
        call.isWrite() && Names.action(call).orElse("").matches("(delete|remove) .*");
    return new Route(
        Names.kind(Names.noun(call.uri().getPath())),
        isDelete,
        call.isWrite() && !isDelete && !isLogin,
        Names.segments(call.uri().getRawPath()).stream()
            .collect(groupingBy(Field::value, mapping(each -> Names.kind(each.name()), toSet()))));
  }
}
