package io.orcastrike.http.internal.call;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.JoinGuard;
import io.orcastrike.api.internal.PercentEncoding;
import io.orcastrike.api.internal.Tokens;
import io.orcastrike.http.internal.encoding.FormEncoding;
import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.exchange.CallBody;
import io.orcastrike.http.internal.exchange.Request;
import io.orcastrike.http.internal.json.Json;
import io.orcastrike.http.internal.session.Session;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Shows the {@link JoinGuard} each text of a request as the test wrote it, before its encoding. */
public record JoinedValues(JoinGuard guard, @Nullable ClientIteration iteration) {
  /** Throws if the test has joined a value without a text to a part of the request. */
  public static void refuseIn(Request request, Session session) {
    JoinGuard guard = session.client().joinGuard();
    if (guard.isAlert(session.recorder())) {
      JoinedValues values = new JoinedValues(guard, session.recorder());
      values.inTarget(request.target());
      values.inHeaders(request.headers());
      values.inHeaders(session.headers().fields());
      request
          .texts(CallBody.Bytes::isText)
          .forEach(text -> values.inBody(text, request.header("Content-Type")));
    }
  }

  private void check(String text, String place) {
    guard.check(iteration, () -> text, place);
  }

  private void inTarget(String target) {
    if (guard.mayRefuse(target)) {
      inFields(
          target.substring(RequestAddress.withoutQuery(target).length()).replaceFirst("^\\?", ""));
      check(PercentEncoding.decodeIfValid(target), "path");
    }
  }

  private void inHeaders(List<HeaderField> headers) {
    for (HeaderField each : headers) {
      check(each.value(), each.name());
      if (each.value().startsWith("Basic ")) {
        check(Tokens.inAuthorization(each.value()).getLast(), each.name());
      }
    }
  }

  private void inBody(String text, @Nullable String type) {
    if (!guard.mayRefuse(text)) {
      return;
    }
    if (Objects.toString(type).startsWith(FormEncoding.TYPE)) {
      inFields(text);
    } else {
      // In JSON, the value is as it was if the test has joined the whole text, and else escaped.
      check(text, "body");
      Json.forEachString(text.getBytes(UTF_8), each -> check(each, "body"));
    }
  }

  private void inFields(String encoded) {
    for (String field : encoded.split("&", -1)) {
      String text = PercentEncoding.decodeIfValid(field.replace('+', ' '));
      check(text, text.substring(0, Math.max(0, text.indexOf('='))));
    }
  }
}
