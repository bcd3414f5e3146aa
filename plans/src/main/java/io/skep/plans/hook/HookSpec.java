package io.skep.plans.hook;

import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.MaybeKnown;
import io.skep.plans.schema.PartlyKnown;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of a hook. Some fields are read twice. The components named {@code declared...} and {@code timeoutText}
 * hold the field without converting it, for example to tell an unset list from an empty one.
 */
record HookSpec(
        PartlyKnown<List<String>> on,
        PartlyKnown<List<String>> local,
        PartlyKnown<List<String>> remote,
        Value runOn,
        PartlyKnown<List<String>> hosts,
        PartlyKnown<Map<String, String>> environment,
        MaybeKnown<Duration> timeout,
        @Named(HookBlock.LOCAL) Value declaredLocal,
        @Named(HookBlock.HOSTS) Value declaredHosts,
        @Named(HookBlock.ENVIRONMENT) PartlyKnown<Entries> declaredEnvironment,
        @Named(HookBlock.TIMEOUT) MaybeKnown<String> timeoutText) {
    private static final SpecReader<HookSpec> READER = SpecReader.of(HookSpec.class, HookBlock.SCHEMA);

    static HookSpec of(Entries spec) {
        return READER.read(spec);
    }

    /**
     * Returns whether the hook runs for an event on a host. A hook that does not set {@code hosts} runs for every host.
     */
    boolean runsFor(HookEvent event, Address host) {
        return on.known().contains(event.keyword())
                && (declaredHosts instanceof Value.Nothing
                        || hosts.known().stream().anyMatch(selector -> Hooks.matches(selector, host)));
    }

    /**
     * Returns the host that {@code run_on} refers to. Outside modules, the reference is stored without its kind, as
     * {@code web} for {@code host.web}. If the host was chosen only during the apply, {@code run_on} holds the whole
     * host object, whose {@code resource} attribute is the reference.
     */
    Optional<Address> runOnHost() {
        Value chosen = runOn instanceof Entries host ? host.get("resource") : runOn;
        Optional<String> name = chosen instanceof Value.Text(String text) ? Optional.of(text) : Optional.empty();
        return name.map(reference -> Hooks.parseSelector(reference)
                .or(() -> Hooks.parseSelector(Kinds.HOST + "." + reference))
                .orElseGet(() -> Address.of(Kinds.HOST, reference)));
    }
}
