package io.skep.swarm.stack.convert;

import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.service.spec.FailureAction;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import java.util.Map;
import java.util.Optional;

/**
 * Gives a service the defaults of its {@code stack} block. What the Compose file sets wins.
 *
 * @param definition the service's definition in the file
 */
record ServiceDefaults(StackSpec stack, Mapping definition) {

    /** The {@code resolve_image} for each {@code pull_policy} that a swarm can follow. */
    static final Map<String, String> PULL_POLICIES = Map.of(
            "always", "always",
            "never", "never",
            "missing", "changed",
            "if_not_present", "changed",
            "build", "changed");

    /** Returns the body of a {@code service} block with the defaults. */
    Entries applyTo(Entries body) {
        Value resolveImage = definition
                .text("pull_policy")
                .map(PULL_POLICIES::get)
                .<Value>map(Values::text)
                .orElse(stack.resolveImage());
        return withUpdate(resolveImage instanceof Value.Nothing ? body : body.with("resolve_image", resolveImage));
    }

    private Entries withUpdate(Entries body) {
        if (!(Values.revealed(stack.update()) instanceof Entries defaults) || defaults.equals(Entries.NONE)) {
            return body;
        }
        ServiceSpec service = ServiceSpec.of(body);
        if (runsOnce(service)) {
            // Of these settings, skep itself would act on the failure action.
            boolean stays = !service.mode().isJob() && !FailureAction.goesBack(Entries.NONE.with("update", defaults));
            Entries action = Entries.NONE.with("failure_action", defaults.get("failure_action"));
            return stays ? body.with("update", action.overlaidWith(Values.entriesOf(body, "update"))) : body;
        }
        Entries fitting = canRunTwice(service) ? defaults : defaults.with("order", Values.text("stop-first"));
        return body.with("update", fitting.overlaidWith(setInFile(body)));
    }

    /**
     * Returns the update settings that the Compose file itself sets. The converted block also has the defaults of a
     * {@code service} block, which must not override the stack's.
     */
    private Entries setInFile(Entries body) {
        Mapping config = definition.mapping("deploy").mapping("update_config");
        return body.get("update") instanceof Entries converted
                ? Parts.withoutKeys(converted, field -> config.text(field).isEmpty())
                : Entries.NONE;
    }

    /**
     * Such a service gets no update settings for Swarm. A job cannot have any, and with them Swarm would roll back a task that
     * exits, even with success.
     */
    private static boolean runsOnce(ServiceSpec service) {
        return service.mode().isJob() || service.restartCondition().equals(Optional.of("none"));
    }

    /** Returns whether a new task can run beside the old one, without sharing its data or waiting for its place. */
    private static boolean canRunTwice(ServiceSpec service) {
        boolean writesData = service.mounts().stream()
                .anyMatch(mount ->
                        !mount.type().equals("tmpfs") && !mount.readOnly().is(true));
        boolean holdsHostPort = service.ports().stream().anyMatch(ServiceSpec.Port::isHostMode)
                || service.networks().stream().map(ObjectNames::dockerName).anyMatch("host"::equals);
        boolean isLimitedPerNode = service.maxPerNode().known().orElse(0L) > 0;
        return !writesData && !holdsHostPort && !isLimitedPerNode;
    }
}
