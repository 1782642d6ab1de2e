/** XML documents, and searches with XPath. */
@NullMarked
package io.orcastrike.http.internal.xml;

import org.jspecify.annotations.NullMarked;
