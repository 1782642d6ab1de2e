package io.orcastrike.http.internal.session;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.internal.LeakNames;
import io.orcastrike.http.internal.encoding.KeptBody;
import io.orcastrike.http.internal.wire.ResponseHead;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Makes marks, and finds them in responses.
 *
 * <p>A mark has three parts, in base 36: a prefix, the owner and a checksum. An account outlives a
 * run, so its mark has a constant prefix, and the digest of its name as the owner. Any other mark
 * has the digest of the run as its prefix, and the digest of a workload and the number of a user as
 * the owner.
 *
 * <p>Digests keep a mark short, and free of an account's name, which may be a secret. The checksum
 * keeps a truncated mark and the text after it from looking like the mark of another owner.
 *
 * <p>Safe for use by many threads.
 */
public final class Marks {
  private static final String ACCOUNT_PREFIX = "m0acct0q";

  private static final int RADIX = 36;
  private static final int PREFIX = 8;
  private static final int OWNER = 12;
  private static final int WORKLOAD = 5;
  private static final int CHECKSUM = 4;
  static final int LENGTH = PREFIX + OWNER + CHECKSUM;
  private static final int MAX_NAMES = 10_000;

  private final String runPrefix;

  /** The first accounts and workloads that this client has served, by digest; only for errors. */
  private final Map<String, String> names = new ConcurrentHashMap<>();

  /**
   * A mark that reached the wrong user.
   *
   * @param header the name of the header that held it; empty if the body did
   */
  public record Leak(String receiver, String owner, Optional<String> header) {
    public String describe() {
      return "%s got the mark of %s in the %s"
          .formatted(receiver, owner, header.map(name -> "header " + name).orElse("body"));
    }
  }

  /** A user's account, and the mark that each client has computed for it. */
  private record Owner(Optional<String> account, Map<Marks, String> marks) {
    Owner(Optional<String> account) {
      this(account, new ConcurrentHashMap<>(1));
    }
  }

  public Marks(String runId) {
    this.runPrefix = "m" + digest(runId, PREFIX - 1);
  }

  /** Makes an account the owner of a user's mark, in all clients. */
  public static void actAs(Iteration it, String account) {
    owner(it).set(new Owner(Optional.of(account)));
  }

  private static AtomicReference<Owner> owner(Iteration it) {
    return it.userState(Marks.class, () -> new AtomicReference<>(new Owner(Optional.empty())));
  }

  /** Returns the mark of an iteration's user. */
  public String of(Iteration it) {
    Owner owner = owner(it).get();
    return owner.marks().computeIfAbsent(this, _ -> compute(it, owner.account()));
  }

  private String compute(Iteration it, Optional<String> account) {
    if (account.isPresent()) {
      return withChecksum(ACCOUNT_PREFIX + key(account.get(), OWNER));
    }
    String workload = key(ClientIteration.of(it).workload(), WORKLOAD);
    return withChecksum(runPrefix + workload + digits(it.user(), OWNER - WORKLOAD));
  }

  /**
   * Counts the check for one response, and returns its first leak.
   *
   * @param body null: it was not kept
   * @param streamed null: the body was not streamed
   */
  public Optional<Leak> check(
      Iteration it, ResponseHead head, @Nullable KeptBody body, @Nullable StreamSearch streamed) {
    String own = of(it);
    String headers = head.toString();
    String text =
        (headers + textOf(body) + (streamed == null ? "" : streamed.found()))
            .toLowerCase(Locale.ROOT);
    it.record(LeakNames.OWN_MARKS, text.contains(own));
    int at = indexOfOther(text, own);
    if (it.check(LeakNames.CHECK, at < 0)) {
      return Optional.empty();
    }
    int line = headers.lastIndexOf('\n', at) + 1;
    return Optional.of(
        new Leak(
            nameOf(own),
            nameOf(text.substring(at, at + LENGTH)),
            at < headers.length()
                ? Optional.of(headers.substring(line, headers.indexOf(':', line)))
                : Optional.empty()));
  }

  private static String textOf(@Nullable KeptBody body) {
    try {
      return body == null ? "" : new String(body.bytes(), ISO_8859_1);
    } catch (IOException _) {
      return ""; // the call reports that when it decodes the body
    }
  }

  /** Returns where a text in lower case has the mark of another owner, or -1. */
  int indexOfOther(String text, String own) {
    int account = indexOfOther(text, ACCOUNT_PREFIX, own);
    return account >= 0 ? account : indexOfOther(text, runPrefix, own);
  }

  private static int indexOfOther(String text, String prefix, String own) {
    for (int at = text.indexOf(prefix);
        at >= 0 && at <= text.length() - LENGTH;
        at = text.indexOf(prefix, at + 1)) {
      if (!text.startsWith(own, at)) {
        String owner = text.substring(at + PREFIX, at + PREFIX + OWNER);
        if (owner.chars().allMatch(each -> Character.digit(each, RADIX) >= 0)
            && text.startsWith(withChecksum(prefix + owner), at)) {
          return at;
        }
      }
    }
    return -1;
  }

  private static String withChecksum(String start) {
    return start + digest(start, CHECKSUM);
  }

  private String key(String name, int length) {
    String key = digest(name, length);
    if (names.size() < MAX_NAMES) {
      names.putIfAbsent(key, name);
    }
    return key;
  }

  /** Where the name is not known, the mark stands in, since the target's data has it. */
  private String nameOf(String mark) {
    String owner = mark.substring(PREFIX, PREFIX + OWNER);
    if (mark.startsWith(ACCOUNT_PREFIX)) {
      String account = names.get(owner);
      return account == null ? "the account marked " + mark : "account \"" + account + "\"";
    }
    String user = "user " + Long.parseLong(owner.substring(WORKLOAD), RADIX);
    String workload = names.get(owner.substring(0, WORKLOAD));
    return workload == null ? user + " marked " + mark : user + " of \"" + workload + "\"";
  }

  private static String digest(String text, int length) {
    return digits(UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).getLeastSignificantBits(), length);
  }

  /** Returns the last digits of a number, with leading zeros. */
  private static String digits(long number, int length) {
    String all = "0".repeat(length) + Long.toUnsignedString(number, RADIX);
    return all.substring(all.length() - length);
  }
}
