package io.orcastrike.http;

import io.orcastrike.http.internal.call.Checks;
import io.orcastrike.http.internal.call.HttpRequirementException;
import io.orcastrike.http.internal.exchange.RedirectStep;
import io.orcastrike.http.internal.exchange.Reply;
import io.orcastrike.http.internal.session.HttpSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The statuses that a call accepts, its requirements and its checks.
 *
 * <p>Immutable.
 *
 * @param step the name under which built-in checks are counted
 */
record CallChecks(
    String step,
    List<Integer> accepted,
    List<HttpCheck> requirements,
    List<HttpCheck> checks,
    JsonCodec codec,
    HttpSettings client)
    implements Checks {

  /** Returns a copy with the client's checks. A call's own word on its status replaces theirs. */
  CallChecks and(CallDefaults defaults) {
    if (defaults.requirements().isEmpty() && defaults.checks().isEmpty()) {
      return this;
    }
    boolean hasStatus =
        !accepted.isEmpty()
            || Stream.concat(requirements.stream(), checks.stream()).anyMatch(CallChecks::isStatus);
    Predicate<HttpCheck> applies = each -> !hasStatus || !isStatus(each);
    return new CallChecks(
        step,
        accepted,
        Stream.concat(requirements.stream(), defaults.requirements().stream().filter(applies))
            .toList(),
        Stream.concat(checks.stream(), defaults.checks().stream().filter(applies)).toList(),
        codec,
        client);
  }

  private static boolean isStatus(HttpCheck check) {
    return !BuiltInCheck.statuses(check).isEmpty();
  }

  /** Requiring a 200 does not count, or any page would pass for an event stream. */
  @Override
  public boolean expects(int status) {
    return accepted.contains(status) || (status >= 300 && hasStatus(requirements, status));
  }

  @Override
  public boolean expectsRedirect(int status) {
    return expects(status) || hasStatus(checks, status);
  }

  @Override
  public boolean expectsRedirect(Reply reply) {
    if (accepted.isEmpty() && requirements.isEmpty() && checks.isEmpty()) {
      return false;
    }
    return IntStream.range(300, 309)
            .filter(RedirectStep::isRedirect)
            .anyMatch(this::expectsRedirect)
        || Stream.concat(requirements.stream(), checks.stream())
            .filter(BuiltInCheck::isRedirectedTo)
            .anyMatch(each -> each.passes(new Response(reply, codec)));
  }

  private static boolean hasStatus(List<HttpCheck> all, int status) {
    for (HttpCheck each : all) {
      if (BuiltInCheck.statuses(each).contains(status)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public void require(Reply reply, Counter counter) throws IOException {
    if (!accepts(reply.status())) {
      throw new HttpStatusException(new Response(reply, codec, null, null), client);
    }
    if (reply.body() != null && reply.body().isSuspect()) {
      reply.decode();
    }
    try {
      for (HttpCheck each : requirements) {
        if (!count(each, reply, counter)) {
          String found = found(each, reply);
          throw new HttpRequirementException(
              found.isEmpty() ? each.name() : each.name() + ", " + found, reply);
        }
      }
    } catch (UncheckedIOException e) {
      throw e.getCause(); // a requirement has read a body that cannot be decompressed
    }
  }

  @Override
  public void count(Reply reply, Counter counter) {
    for (HttpCheck each : checks) {
      count(each, reply, counter);
    }
  }

  private boolean count(HttpCheck check, Reply reply, Counter counter) {
    boolean passed = check.passes(new Response(reply, codec));
    counter.count(nameOf(check), passed, () -> passed ? "" : found(check, reply));
    return passed;
  }

  private String found(HttpCheck check, Reply reply) {
    return reply.quoteOr(check.found(new Response(reply, codec)), "");
  }

  /** Tells a check apart from the others of its kind, in this step and in other steps. */
  private String nameOf(HttpCheck check) {
    if (!(check instanceof BuiltInCheck)) {
      return check.name();
    }
    int earlier = namesakes(check, requirements);
    earlier += requirements.contains(check) ? 0 : namesakes(check, checks);
    return step + ": " + check.name() + (earlier == 0 ? "" : " #" + (earlier + 1));
  }

  /** Counts the checks of the same name that come before one. */
  private static int namesakes(HttpCheck check, List<HttpCheck> all) {
    int count = 0;
    for (int i = 0; i < all.size() && !all.get(i).equals(check); i++) {
      count += all.get(i).name().equals(check.name()) ? 1 : 0;
    }
    return count;
  }
}
