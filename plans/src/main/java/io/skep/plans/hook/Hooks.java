package io.skep.plans.hook;

import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The hooks of a topology, by address. Turns an event into the steps that run them. Has no side effects. */
public record Hooks(SortedMap<Address, Entries> specs) {

    /** Returns the hooks that exist once a plan is applied. A plan that destroys everything has none. */
    public static Hooks of(PlanContext context) {
        SortedMap<Address, Entries> specs = new TreeMap<>();
        context.desiredAddresses(HookType.KIND)
                .forEach(hook -> context.spec(hook).ifPresent(spec -> specs.put(hook, spec)));
        return new Hooks(specs);
    }

    public static Hooks of(Topology topology) {
        SortedMap<Address, Entries> specs = new TreeMap<>();
        topology.resources().forEach((address, resource) -> {
            if (address.kind().equals(HookType.KIND)) {
                specs.put(address, resource.spec());
            }
        });
        return new Hooks(specs);
    }

    /** Returns a copy of a hook's spec that never runs, for tests and rehearsals. */
    public static Entries disable(Entries spec) {
        return spec.with(HookBlock.ON, Values.texts(List.of()));
    }

    /**
     * Returns the steps for an event, in the order of the hooks' addresses.
     *
     * @param subject the host or node whose steps they join
     * @param reason one of the constants of {@link RunHook}
     */
    public List<Step> steps(HookEvent event, Address subject, String reason) {
        List<Step> steps = new ArrayList<>();
        specs.forEach((hook, spec) -> {
            if (HookSpec.of(spec).runsFor(event, subject.host())) {
                steps.add(new RunHook(subject, hook, event.keyword(), reason, spec));
            }
        });
        return steps;
    }

    static boolean matches(String selector, Address host) {
        return parseSelector(selector).filter(address -> address.includes(host)).isPresent();
    }

    /** Returns the address of a host, a host block or a module, or empty if the text is none of these. */
    static Optional<Address> parseSelector(String text) {
        try {
            return Optional.of(Address.parse(text)).filter(address -> address.isModule() || address.is(Kinds.HOST));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
