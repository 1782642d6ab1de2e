/**
 * HTTP/2 for orca-http. Add this module as a dependency, and call {@code HttpBuilder.http2()}; it
 * has no API of its own.
 */
package io.orcastrike.http2;
