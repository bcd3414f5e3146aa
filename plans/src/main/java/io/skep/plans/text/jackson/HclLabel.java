package io.skep.plans.text.jackson;

import com.fasterxml.jackson.annotation.JacksonAnnotation;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Binds the annotated property to a block label. For example, reading {@code host "a" { ... }} sets the property to
 * {@code "a"}. An object with labels is written as a block. A class with labels can be bound directly, as an element of
 * a collection, or as a value of a map whose keys are the labels. This is a Jackson annotation, so mix-ins and
 * annotation bundles work.
 */
@JacksonAnnotation
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.FIELD, ElementType.METHOD, ElementType.PARAMETER})
public @interface HclLabel {
    /** Returns the 0-based index of the label, for blocks that have several. */
    int value() default 0;
}
