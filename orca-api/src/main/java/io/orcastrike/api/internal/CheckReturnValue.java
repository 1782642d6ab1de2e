package io.orcastrike.api.internal;

import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/**
 * Marks a method whose call achieves nothing unless its result is used.
 *
 * <p>IntelliJ IDEA, NetBeans, Error Prone and SpotBugs recognize an annotation of this name in any
 * package. The two IDEs do so only on a method, so it cannot be put on a class.
 */
@Target(ElementType.METHOD)
public @interface CheckReturnValue {}
