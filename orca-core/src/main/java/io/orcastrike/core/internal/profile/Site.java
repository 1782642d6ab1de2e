package io.orcastrike.core.internal.profile;

/**
 * Where a thread is: the application's innermost method, or else a library.
 *
 * @param method identifies it, whatever the line
 * @param label such as {@code Cart.add (line 12)}
 * @param caller the application's next method in another class, as a label; or empty
 */
public record Site(String method, String label, String caller) {}
