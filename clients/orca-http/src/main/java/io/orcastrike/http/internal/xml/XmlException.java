package io.orcastrike.http.internal.xml;

import java.util.NoSuchElementException;

/** Thrown if a response is invalid XML, or has other prefixes than an XPath expression expects. */
public final class XmlException extends NoSuchElementException {
  private static final long serialVersionUID = 1;

  XmlException(String message) {
    super(message);
  }
}
