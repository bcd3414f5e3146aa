package io.skep.swarm.stack.adapt;

/**
 * Tells the user of {@code skep init} how a service differs from its Compose file. Equal texts are shown once, so what
 * holds for several services must not name any.
 */
public record ServiceNote(String service, String text) {}
