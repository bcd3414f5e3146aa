package io.skep.plans.core.apply;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.Ownership;
import io.skep.plans.core.refresh.RefreshView;
import io.skep.plans.local.HomeDirectory;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.resource.Reachability;
import io.skep.plans.retry.Backoff;
import io.skep.plans.text.value.Value.Entries;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** An {@link ApplyContext} that takes its clock, directories, observations and outputs from a {@link RefreshView}. */
interface DelegatingApplyContext extends ApplyContext {

    RefreshView view();

    @Override
    default <T> T service(Class<T> type) {
        return view().service(type);
    }

    @Override
    default Instant now() {
        return view().now();
    }

    @Override
    default void sleep(Duration duration) throws InterruptedException {
        view().context().clock().pause(duration);
        // The hosts may have changed during the pause.
        view().context().hosts().forgetReadings();
    }

    /**
     * Starts a wait. Discards the cached reads first, so that even the first attempt queries the
     * host.
     */
    @Override
    default Backoff backoff(Duration timeout, Duration delay) {
        view().context().hosts().forgetReadings();
        return ApplyContext.super.backoff(timeout, delay);
    }

    @Override
    default Ownership ownership() {
        return view().ownership();
    }

    @Override
    default Path directory() {
        return view().directory();
    }

    @Override
    default Path dataDirectory() {
        return view().dataDirectory();
    }

    @Override
    default Observed observed(Address address) {
        return view().observed(address);
    }

    @Override
    default Reachability reachability(Address host) {
        return view().reachability(host);
    }

    @Override
    default SortedMap<Address, Entries> outputs(String kind) {
        return view().outputs(kind);
    }

    @Override
    default Entries outputs(Address address) {
        return view().outputs(address);
    }

    @Override
    default Optional<Path> cacheDirectory() {
        Map<String, String> environment = new HashMap<>();
        for (String name : List.of("HOME", "XDG_CACHE_HOME")) {
            view().context().environment().apply(name).ifPresent(value -> environment.put(name, value));
        }
        return Optional.of(HomeDirectory.cacheDirectory(environment));
    }
}
