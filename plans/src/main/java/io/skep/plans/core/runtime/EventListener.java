package io.skep.plans.core.runtime;

/** Receives events as they happen, on any thread. Implementations must return quickly and never throw. */
@FunctionalInterface
public interface EventListener {

    void onEvent(Event event);
}
