package io.skep.plans.core.refresh;

import io.skep.plans.apply.Ownership;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.apply.RefreshCache;
import io.skep.plans.core.model.DependencyOrder;
import io.skep.plans.core.model.PinnedSpec;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.runtime.ResourceOutputs;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads every resource in the topology or the state, concurrently and in dependency order. Never changes anything. A
 * read that fails unexpectedly counts as unreachable, never as absent.
 */
public final class Refresher {
    private final OperationContext setting;

    /**
     * The observations and outputs that one refresh collected.
     *
     * @param pinned the desired attributes that were resolved to exact values; has no entry for a resource that stays
     *     as configured
     */
    public record Looked(SortedMap<Address, Observed> seen, ResourceOutputs facts, SortedMap<Address, PinnedSpec> pinned) {

        /** Moves the observation and outputs of a resource to another address. */
        public void move(Address from, Address to) {
            facts.learn(to, facts.of(from));
            facts.forget(from);
            seen.put(to, seen.getOrDefault(from, new Observed.Absent()));
            seen.put(from, new Observed.Absent());
        }
    }

    public Refresher(OperationContext setting) {
        this.setting = setting;
    }

    /**
     * Reads all resources and waits for the reads to finish. Interrupting the caller interrupts the reads. Throws
     * {@code UserError} before reading anything if the topology's name differs from the state's.
     */
    public Looked look(State state, SortedMap<Address, Resource> wanted, String topology) throws InterruptedException {
        return new Round(state, wanted, state.ownership(topology), new TreeMap<>(), true, false).look();
    }

    /**
     * Refreshes for a plan: also reads the resources to import, and pins desired attributes to exact values.
     *
     * @param imports the import IDs, keyed by target address
     * @param looks whether to read the resources that are in the state; if not, their stored values are trusted
     */
    public Looked look(
            State state,
            SortedMap<Address, Resource> wanted,
            String topology,
            SortedMap<Address, String> imports,
            boolean looks)
            throws InterruptedException {
        return new Round(state, wanted, state.ownership(topology), imports, looks, true).look();
    }

    /** Returns a context for further reads, based on the results of a refresh. */
    public ReadContext window(State state, Looked looked) {
        return new RefreshView(setting, state.ownership(state.topology()), looked.facts(), looked.seen());
    }

    private final class Round {
        private final State state;
        private final SortedMap<Address, Resource> wanted;
        private final SortedMap<Address, String> imports;
        private final boolean looks;
        private final boolean pins;
        private final Map<Address, PinnedSpec> pinned = new ConcurrentHashMap<>();
        private final Map<Address, Observed> seen = new ConcurrentHashMap<>();
        private final ResourceOutputs facts = new ResourceOutputs();
        private final RefreshView sight;

        Round(
                State state,
                SortedMap<Address, Resource> wanted,
                Ownership ownership,
                SortedMap<Address, String> imports,
                boolean looks,
                boolean pins) {
            this.state = state;
            this.wanted = wanted;
            this.imports = imports;
            this.looks = looks;
            this.pins = pins;
            this.sight = new RefreshView(
                    setting,
                    ownership,
                    facts,
                    seen,
                    new RefreshCache(),
                    address -> pins && !wanted.isEmpty() && !wanted.containsKey(address));
        }

        Looked look() throws InterruptedException {
            state.resources().forEach((address, recorded) -> facts.learn(address, recorded.outputs()));
            SortedMap<Address, SortedSet<Address>> needs = needs();
            List<Address> order = DependencyOrder.order(needs).order();
            if (setting.parallelism() == 1) {
                inTurn(order);
            } else {
                new RefreshQueue(order, needs).lookAtAll(setting.parallelism(), this::lookAt);
            }
            return new Looked(answers(needs.keySet()), facts, new TreeMap<>(pinned));
        }

        /** Reads on the calling thread in a fixed order, which keeps a simulated fleet deterministic. */
        private void inTurn(List<Address> order) throws InterruptedException {
            for (Address address : order) {
                if (!lookAt(address) || Thread.interrupted()) {
                    throw new InterruptedException("the refresh was interrupted");
                }
            }
        }

        /**
         * Returns the observation of every address. Throws if one is missing, because that resource would be treated as
         * absent and created twice.
         */
        private SortedMap<Address, Observed> answers(Set<Address> asked) {
            TreeMap<Address, Observed> answers = new TreeMap<>();
            for (Address address : asked) {
                Observed found = seen.get(address);
                if (found == null) {
                    throw new IllegalStateException("refreshing " + address + " produced no result");
                }
                answers.put(address, found);
            }
            return answers;
        }

        /** Reads one resource and stores the result. Returns false if the read was interrupted. */
        private boolean lookAt(Address address) {
            try {
                note(address, timed(address));
                return true;
            } catch (InterruptedException stopped) {
                note(address, new Observed.Unreachable("the refresh was interrupted"));
                return false;
            }
        }

        private Observed timed(Address address) throws InterruptedException {
            Instant start = setting.pace().now();
            setting.listener().on(new Event.LookStarted(address));
            try {
                Optional<Resource> resource = Optional.ofNullable(wanted.get(address));
                RefreshTarget target = target(address, resource);
                Observed found = seen(address, target);
                if (pins && resource.isPresent()) {
                    pin(resource.get(), target, found);
                }
                return found;
            } catch (RuntimeException | Error failed) {
                return new Observed.Unreachable("refreshing " + address + " failed: " + FailureMessage.of(failed));
            } finally {
                setting.listener()
                        .on(new Event.LookEnded(
                                address, Duration.between(start, setting.pace().now())));
            }
        }

        private Observed seen(Address address, RefreshTarget target) throws InterruptedException {
            ResourceType type = setting.types().of(address);
            if (target.recorded().isPresent()) {
                return looks
                        ? type.look(sight, target)
                        : new Observed.Present(target.recorded().get(), target.outputs());
            }
            String id = imports.get(address);
            return id == null
                    ? type.look(sight, target)
                    : type.adopt(sight, target, id)
                            .orElseGet(() ->
                                    new Observed.Foreign("resources of type " + type.kind() + " do not support import"));
        }

        private void pin(Resource resource, RefreshTarget target, Observed found) throws InterruptedException {
            Resource known = resource.with(sight.resolution().known(resource.spec()));
            PinnedSpec exactly = setting.types().of(resource.address()).pinned(sight, known, target, found);
            if (!exactly.equals(PinnedSpec.NOTHING)) {
                pinned.put(resource.address(), exactly);
            }
        }

        private void note(Address address, Observed found) {
            switch (found) {
                case Observed.Present(var _, Entries outputs) -> facts.learn(address, outputs);
                case Observed.Absent _ -> facts.forget(address);
                case Observed.Unreachable _, Observed.Foreign _ -> {}
            }
            seen.put(address, found);
        }

        private RefreshTarget target(Address address, Optional<Resource> resource) {
            Optional<ResourceState> recorded = Optional.ofNullable(state.resources().get(address));
            return new RefreshTarget(
                    address.current(),
                    resource.map(Resource::spec).map(sight.resolution()::known),
                    recorded.map(ResourceState::spec),
                    recorded.map(ResourceState::outputs).orElse(Entries.NONE));
        }

        private SortedMap<Address, SortedSet<Address>> needs() {
            TreeMap<Address, SortedSet<Address>> needs = new TreeMap<>();
            wanted.forEach((address, resource) -> needs.put(address, resource.needs()));
            state.resources().forEach((address, recorded) -> needs.merge(address, recorded.needs(), Round::both));
            return needs;
        }

        private static SortedSet<Address> both(SortedSet<Address> some, SortedSet<Address> others) {
            TreeSet<Address> both = new TreeSet<>(some);
            both.addAll(others);
            return both;
        }
    }
}
