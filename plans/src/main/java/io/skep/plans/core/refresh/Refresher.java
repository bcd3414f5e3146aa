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
 * Looks at everything that is wanted or recorded, several at once, each after what it needs. Never changes anything. A look that fails in
 * an unforeseen way counts as unreachable, never as absent.
 */
public final class Refresher {
    private final OperationContext setting;

    /**
     * What a round of looks found.
     *
     * @param pinned what is wanted, as exactly as it could be found out; nothing of what stays as written
     */
    public record Looked(SortedMap<Address, Observed> seen, ResourceOutputs facts, SortedMap<Address, PinnedSpec> pinned) {

        /** What was found under one address is known by another from now on. */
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

    /** Looks, and returns when every look has ended. When it is interrupted, the looks are too. Fails with UserError, before it looks, where
     * the topology has another name than the state. */
    public Looked look(State state, SortedMap<Address, Resource> wanted, String topology) throws InterruptedException {
        return new Round(state, wanted, state.ownership(topology), new TreeMap<>(), true, false).look();
    }

    /**
     * The same for a plan: some resources are to be taken up, and what is wanted is to be said as exactly as it can be.
     *
     * @param imports what the types call them, by the addresses they are to have
     * @param looks whether to look at what is recorded; else the record is believed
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

    /** Through which more can be looked at after a round, as what was seen and learned then stands. */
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

        /** In one thread and always in the same order: a simulated fleet lives on that. */
        private void inTurn(List<Address> order) throws InterruptedException {
            for (Address address : order) {
                if (!lookAt(address) || Thread.interrupted()) {
                    throw new InterruptedException("the looks were broken off");
                }
            }
        }

        /** Without an answer, a resource would pass for absent and be made a second time. */
        private SortedMap<Address, Observed> answers(Set<Address> asked) {
            TreeMap<Address, Observed> answers = new TreeMap<>();
            for (Address address : asked) {
                Observed found = seen.get(address);
                if (found == null) {
                    throw new IllegalStateException("the look at " + address + " ended without an answer");
                }
                answers.put(address, found);
            }
            return answers;
        }

        /** Whether it came to its end. */
        private boolean lookAt(Address address) {
            try {
                note(address, timed(address));
                return true;
            } catch (InterruptedException stopped) {
                note(address, new Observed.Unreachable("the look at it was broken off"));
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
                return new Observed.Unreachable("the look at " + address + " failed: " + FailureMessage.of(failed));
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
                                    new Observed.Foreign("things of the kind " + type.kind() + " cannot be imported"));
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
