package io.skep.plans.core.runtime;

/** Told of events as they happen, by any thread; returns quickly and never throws. */
@FunctionalInterface
public interface EventListener {

    void on(Event event);
}
