package io.skep.plans.effect;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a member whose direct use of a {@link RequiresEffect} member disturbs nothing, such as the removal of a container that skep
 * created for a moment.
 */
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.METHOD, ElementType.FIELD})
public @interface WithoutEffect {

    /** The reason. */
    String value();
}
