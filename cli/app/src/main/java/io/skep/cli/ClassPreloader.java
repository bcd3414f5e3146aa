package io.skep.cli;

import io.skep.plans.core.format.Sha256;

/** Loads the security providers on a background thread. Every topology needs them, and loading them takes 10 ms. */
final class ClassPreloader {
    private ClassPreloader() {}

    /**
     * Starts loading and returns immediately. A thread that needs the providers earlier blocks on class loading as
     * usual.
     */
    static void start() {
        Thread.ofPlatform().daemon().name("class preloader").start(() -> Sha256.hex(new byte[0]));
    }
}
