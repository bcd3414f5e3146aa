package io.skep.plans.apply;

/** The former name of {@link ReadContext}, kept because the released driver API mentions it. */
public interface Window extends ReadContext {}
