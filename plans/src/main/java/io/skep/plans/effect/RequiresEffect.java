package io.skep.plans.effect;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method or a command that restarts, stops or deletes something. A build check fails if a step can call it
 * without declaring one of the listed {@link Effect}s. That keeps a plan's impact complete.
 *
 * <p>If a marked method calls other marked members directly, only its own mark counts.
 */
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.METHOD, ElementType.FIELD})
public @interface RequiresEffect {

    /** The effects of which a step must declare one. */
    Class<? extends Effect>[] value();
}
