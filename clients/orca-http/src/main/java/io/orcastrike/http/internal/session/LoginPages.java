package io.orcastrike.http.internal.session;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.orcastrike.api.internal.LoginWords;
import io.orcastrike.api.internal.PathIds;
import io.orcastrike.api.internal.PercentEncoding;
import io.orcastrike.api.internal.SecretNames;
import io.orcastrike.http.internal.encoding.BoundedCache;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.exchange.CallBody;
import io.orcastrike.http.internal.exchange.Reply;
import io.orcastrike.http.internal.exchange.Request;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;

/**
 * Recognizes logins and login pages, with what all users of a client have learned about them.
 *
 * <p>Safe for use by many threads.
 */
public final class LoginPages {
  /** The name of a field in a multipart form, or else in any other form, JSON or GraphQL. */
  private static final Pattern FIELD =
      Pattern.compile("(?<=name=\")[^\"]{1,64}|(?<![\\w%$.-])[\\w%$.-]++(?=\"?\\s*[=:])");

  /** Spares most pages the parser. */
  private static final Pattern PASSWORD_TYPE = Pattern.compile("(?i)type\\s*+=\\s*+[\"']?password");

  private static final String PASSWORD = "input[type=password]";

  /** The parts of a layout in which a site may have a login box on every page. */
  private static final String MARGINS = "header, nav, aside, footer, dialog:not([open])";

  /** A page with more characters of text has content, and is no frame for a script's form. */
  private static final int MAX_TEXT_OF_FRAME = 1_500;

  private static final int MAX_FORM_BYTES = 1_000_000;
  private static final int MAX_FIELDS = 20;

  private final Map<String, Boolean> mayLogIn = new ConcurrentHashMap<>();

  /** The names of the password fields that redirected calls have seen. */
  private final Map<String, Boolean> passwordFields = new ConcurrentHashMap<>();

  /** By address without ids: true for a page around a login, false for one that is none. */
  private final Map<String, Boolean> pages = new ConcurrentHashMap<>();

  private volatile boolean isOpenedUnderLoad;

  /** Notes that a user was redirected to a login page in an iteration, and has logged in. */
  public void openedUnderLoad() {
    isOpenedUnderLoad = true;
  }

  public boolean isOpenedUnderLoad() {
    return isOpenedUnderLoad;
  }

  /** Tells whether the calls of a name may log in. To save time, the first one decides. */
  public boolean mayLogIn(String name, Request write) {
    Boolean known = mayLogIn.get(name);
    if (known != null || mayLogIn.size() >= BoundedCache.MAX_ENTRIES) {
      return Boolean.TRUE.equals(known);
    }
    return mayLogIn.computeIfAbsent(name, _ -> logsIn(write));
  }

  /** Tells whether a write sends a password, or is another step of a login by its path. */
  public boolean logsIn(Request write) {
    return LoginWords.logsIn(write.hop().address().plainPath()) || sendsPassword(write);
  }

  /** Tells whether a body is worth a search for a password, unlike a large upload. */
  public static boolean mayBeForm(CallBody.Bytes body) {
    return body.content().length <= MAX_FORM_BYTES;
  }

  private boolean sendsPassword(Request write) {
    return write
        .texts(LoginPages::mayBeForm)
        .flatMap(text -> FIELD.matcher(text).results())
        .map(MatchResult::group)
        .distinct()
        .limit(BoundedCache.MAX_ENTRIES)
        .map(PercentEncoding::decodeIfValid)
        .anyMatch(name -> passwordFields.containsKey(name) || SecretNames.isPassword(name));
  }

  /** Notes a page to which a login went, or at which it began, unless that is known to be none. */
  public void add(RequestAddress page) {
    if (!pages.containsKey(key(page))) {
      put(pages, key(page), true);
    }
  }

  /** Tells whether a page is known to be none, as one is to which a login leads. */
  public boolean isBehindLogin(RequestAddress page) {
    return Boolean.FALSE.equals(pages.get(key(page)));
  }

  /**
   * Tells whether a call was redirected to a login page.
   *
   * @param to where the redirects ended; the reply has its body only if they were all followed
   */
  public boolean isLoginPage(Request first, boolean isLogin, RequestAddress to, Reply reply)
      throws IOException {
    RequestAddress asked = first.hop().address();
    boolean isSeen = reply.body() != null && to.equals(reply.hop().address());
    boolean isNamed = LoginWords.isPage(to.plainPath());
    List<Element> fields = isSeen ? readPasswordFields(reply) : List.of();
    if (fields.stream().anyMatch(field -> isNamed || !isBesideContent(field))) {
      return isNamed || !changesPassword(first, to, fields);
    }
    if (isLogin && isSeen) {
      put(pages, key(to), false);
      return false;
    }
    // A page such as / or /docs may always lead to one below it, also just before a login.
    if (isNamed || !isKnown(to) || (first.hop().isSafe() && to.isBelow(asked))) {
      return isNamed;
    }
    if (isSeen && hasContent(reply)) {
      put(pages, key(to), false);
      return false;
    }
    return true;
  }

  private static boolean isBesideContent(Element field) {
    Element margin = field.closest(MARGINS);
    return margin != null
        && field.parents().getLast().select("body").text().length() > 2 * margin.text().length();
  }

  private static boolean hasContent(Reply page) {
    return page.isHtml()
        ? page.document().tree().text().length() > MAX_TEXT_OF_FRAME
        : page.header("Content-Type").orElse("").contains("json");
  }

  private boolean isKnown(RequestAddress page) {
    return !pages.isEmpty() && pages.getOrDefault(key(page), false);
  }

  private List<Element> readPasswordFields(Reply page) throws IOException {
    if (!page.isHtml()) {
      return List.of();
    }
    page.decode();
    if (!PASSWORD_TYPE.matcher(new String(page.bytes(), ISO_8859_1)).find()) {
      return List.of();
    }
    List<Element> fields = page.document().select(PASSWORD).stream().limit(MAX_FIELDS).toList();
    fields.forEach(field -> put(passwordFields, field.attr("name"), true));
    return fields;
  }

  /**
   * Tells whether a login has led to a page for changing the password, or a call has ended at one
   * in its own part of the site. Each of its forms asks for the password twice or, after a login
   * that its path shows, goes elsewhere.
   */
  private boolean changesPassword(Request first, RequestAddress page, List<Element> fields) {
    String asked = first.hop().address().plainPath();
    boolean hasPassword = sendsPassword(first);
    boolean isAfterLogin = hasPassword && LoginWords.logsIn(asked) && !isKnown(page);
    Predicate<Element> changes =
        form ->
            form.select(PASSWORD).size() > 1
                || (isAfterLogin
                    && !form.attr("action").isBlank()
                    && !LoginWords.logsIn(RequestAddress.plainPath(form.absUrl("action"))));
    boolean isOwn =
        page.isPageOf(first.hop().address(), true)
            || (!asked.equals("/") && page.isBelow(first.hop().address()));
    return (hasPassword || isOwn)
        && fields.stream()
            .map(field -> field.closest("form"))
            .allMatch(form -> form != null && changes.test(form));
  }

  private static String key(RequestAddress page) {
    return page.origin().authority() + PathIds.fold(page.plainPath());
  }

  private static void put(Map<String, Boolean> known, String key, boolean value) {
    if (key.length() <= Client.MAX_CACHED
        && (known.size() < BoundedCache.MAX_ENTRIES || known.containsKey(key))) {
      known.put(key, value);
    }
  }
}
