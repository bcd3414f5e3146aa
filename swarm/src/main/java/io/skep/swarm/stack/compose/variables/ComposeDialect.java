package io.skep.swarm.stack.compose.variables;

/** How a stack's files are read where {@code docker compose} would change a stack that skep 0.5 deployed. */
public enum ComposeDialect {
    /** As skep 0.5 reads them. */
    STACK,
    /** As {@code docker compose} reads them. */
    COMPOSE
}
