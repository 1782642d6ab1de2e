package io.orcastrike.api.internal;

import java.util.regex.Pattern;

/** Recognizes the words for logging in and out, for the HTTP client and the importer. */
public final class LoginWords {
  /** The type of the error of a request that was redirected to a login page. */
  public static final String ERROR_TYPE = "io.orcastrike.http.internal.call.LoginPageException";

  private static final Pattern IN =
      Pattern.compile("(?i)(?<![a-z])(log|sign)[-_]?(in|on)(?![a-z])");

  /** To sign off may be to approve. */
  private static final Pattern OUT =
      Pattern.compile(
          "(?i:(?<![a-z])(?:log|sign)(?:s|g?ed|g?ing)?[-_ +]out|(?<![a-z])log[-_"
              + " +]off|logoff|(?:log|sign)out)(?![a-z])");

  private static final Pattern PAGE =
      Pattern.compile(
          "(?i)/((log|sign)[-_]?(in|on)|session[-_]?(expired|timeout)|invalid[-_]?session)"
              + "(\\.\\w+|/)?$");

  private LoginWords() {}

  /** Tells whether a text has a word such as {@code sign_in}, unlike {@code catalog-index}. */
  public static boolean logsIn(String text) {
    return IN.matcher(text).find();
  }

  /** Tells whether a text has a word such as {@code doLogout}, unlike {@code catalog-outlet}. */
  public static boolean logsOut(String text) {
    return OUT.matcher(text).find();
  }

  /** Tells whether a path ends in the name of a login page, or of one for expired sessions. */
  public static boolean isPage(String path) {
    return PAGE.matcher(path).find();
  }
}
