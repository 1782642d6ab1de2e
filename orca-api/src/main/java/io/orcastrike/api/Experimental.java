package io.orcastrike.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a part of the API that may change or be removed in any release.
 *
 * <p>On a type, it covers all members. On a record's constructor, it says that the record may gain
 * components, which also breaks its record patterns: use the factory methods and accessors instead.
 *
 * <p>All else that is public and outside of a package named {@code internal} is stable.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.CONSTRUCTOR})
public @interface Experimental {}
