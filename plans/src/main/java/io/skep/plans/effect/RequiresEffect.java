package io.skep.plans.effect;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method or a command that restarts, stops, leaves or deletes. The build fails if a step can reach it and declares none of
 * these effects.
 *
 * <p>A marked member knows best what its own calls do, so its mark replaces the marks of the members that it uses directly.
 */
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.METHOD, ElementType.FIELD})
public @interface RequiresEffect {

    /** The effects of which a step must declare one. */
    Class<? extends Effect>[] value();
}
