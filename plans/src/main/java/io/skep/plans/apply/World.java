package io.skep.plans.apply;

/** The former name of {@link ApplyContext}, kept because the released driver API mentions it. */
public interface World extends ApplyContext, Window {}
