package io.skep.plans.pace;

import java.time.Duration;

/** The usual limits on new connections from one address. Both count the attempts that they keep out. */
enum Limiter {
    /** That of {@code ufw limit}. skep leaves one of its five connections to the user's own {@code ssh}. */
    REFUSING(5, 4, Duration.ofSeconds(31)),
    /** The common rule for iptables' {@code recent} module, and its equivalent in nftables. */
    DROPPING(3, 3, Duration.ofSeconds(61));

    /** How many connections it admits within its window. */
    final int allowance;

    /** How many of those skep uses, once it knows of the limiter. */
    final int share;

    /** A little more than the time after which it has forgotten an attempt. */
    final Duration window;

    Limiter(int allowance, int share, Duration window) {
        this.allowance = allowance;
        this.share = share;
        this.window = window;
    }

    /** Returns the limiter that would cause a lock-out of this kind. */
    static Limiter behind(Reception lockOut) {
        return lockOut == Reception.DROPPED ? DROPPING : REFUSING;
    }
}
