package io.skep.plans.effect;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Exempts a method from the build check of {@link RequiresEffect}, because its direct call of a marked member disturbs
 * nothing. An example is the removal of a temporary container that skep itself created.
 */
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.METHOD, ElementType.FIELD})
public @interface WithoutEffect {

    /** The reason. */
    String value();
}
