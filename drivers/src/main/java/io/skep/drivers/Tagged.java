package io.skep.drivers;

/** A host that was found by its tags alone. */
public record Tagged(HostTag tag, Found host) {}
