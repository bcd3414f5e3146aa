package io.skep.swarm.service.hold;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.diff.IgnoreChanges;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.secret.OutsideSecrets;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.KeptRelease;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.spec.ServiceDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The held values that may be secrets. No expression of the topology gives them any more, so a plan and the state have only their
 * digests, and a step finds them in the swarm.
 */
public final class HiddenValues {
    private static final String HELD = "held";

    private HiddenValues() {}

    /** Returns a text or a number as a secret. Its source gives only a placeholder, for the steps that do not send it. */
    static Value hide(Value value) {
        Entries captured = Entries.NONE
                .with(IgnoreChanges.OUTDATED, value instanceof Value.Numeric ? Values.number(0) : Values.text(HELD))
                .with(OutsideSecrets.VARIABLE, Values.text(HELD))
                .with(HELD, Values.bool(true));
        return new Value.Secret(value, new Value.Source(IgnoreChanges.OUTDATED, captured));
    }

    private static boolean isMissing(Value value) {
        return value instanceof Value.Masked masked
                && masked.source().captured().entries().containsKey(HELD);
    }

    /** Returns the spec that a step is to send, resolved, and with the held values that it has only as digests. */
    public static Entries resolve(ApplyContext context, Address service, Entries spec)
            throws RemoteException, InterruptedException {
        boolean isComplete = OpaqueValues.leaves(spec).noneMatch(HiddenValues::isMissing);
        return context.resolve(
                isComplete ? spec : Managers.execute(context, manager -> complete(context, manager, service, spec)));
    }

    private static Entries complete(ApplyContext context, EngineReader manager, Address service, Entries spec)
            throws RemoteException, InterruptedException {
        List<SwarmService> versions = new ArrayList<>();
        SwarmService.named(manager, ObjectNames.dockerName(service)).ifPresent(versions::add);
        versions.addAll(KeptRelease.allServices(manager, context.ownership()));
        SecretDigest digests = new SecretDigest(context.ownership().lineage());
        Entries complete = spec;
        for (SwarmService version : versions) {
            complete = (Entries) fill(complete, valuesOf(version, spec), digests, HiddenValues::isMissing);
        }
        if (OpaqueValues.leaves(complete).anyMatch(HiddenValues::isMissing)) {
            throw new RemoteException(
                            "The swarm no longer has the values of " + service + " that the rollback holds",
                            /* retryable= */ false)
                    .advising(NextStep.skep("plan"));
        }
        return complete;
    }

    /** Returns the values of a service without its references, spelled as in a spec. */
    static Entries valuesOf(SwarmService service, Entries reference) {
        return (Entries) OpaqueValues.reveal(ServiceDocument.read(service.json(), reference, Map.of(), Map.of()));
    }

    /** Returns a stored spec in which each digest has its content, if some other values have that at the same place. */
    static Entries recall(Entries stored, Entries known, SecretDigest digests) {
        return (Entries) fill(stored, OpaqueValues.reveal(known), digests, Value.Masked.class::isInstance);
    }

    private static Value fill(Value value, Value known, SecretDigest digests, Predicate<Value> isWanted) {
        if (value instanceof Value.Masked masked && isWanted.test(masked)) {
            // The elements of a list may have moved.
            return Stream.concat(Stream.of(known), OpaqueValues.leaves(known))
                    .filter(candidate -> !OpaqueValues.containsUnknown(candidate)
                            && !OpaqueValues.containsSecret(candidate)
                            && digests.of(candidate).equals(masked.digest()))
                    .findFirst()
                    .<Value>map(content -> new Value.Secret(content, masked.source()))
                    .orElse(value);
        } else if (value instanceof Entries entries && known instanceof Entries others) {
            return Parts.mapEntries(entries, (key, part) -> fill(part, others.get(key), digests, isWanted));
        }
        return OpaqueValues.mapElements(value, part -> fill(part, known, digests, isWanted));
    }
}
