package io.skep.plans.text.jackson;

import com.fasterxml.jackson.annotation.JacksonAnnotation;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Writes the annotated property, or every property of the annotated type, as a block instead of an attribute with an
 * object value. A collection is written as several blocks, and a map as blocks labeled with its keys. Both forms are
 * accepted when reading.
 */
@JacksonAnnotation
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.FIELD, ElementType.METHOD, ElementType.PARAMETER, ElementType.TYPE})
public @interface HclBlock {}
