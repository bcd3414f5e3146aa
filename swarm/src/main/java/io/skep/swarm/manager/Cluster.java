package io.skep.swarm.manager;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.Digests;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The resource address and the outputs of a topology's only swarm, including the digest of its certificate authority.
 */
public final class Cluster {

    /** The only address of kind {@code swarm}. */
    public static final Address ADDRESS = Address.of(Kinds.SWARM, "cluster");

    public static final String ID = "cluster_id";
    public static final String CA_DIGEST = "ca_digest";
    public static final String FIRST_MANAGER = "manager";

    /** The observed value that names the host of the only manager, if the swarm was initialized on another host. */
    public static final String ONLY_MANAGER = "only_manager";

    private Cluster() {}

    /** The observed values of the swarm that decide which steps a plan has. */
    public record ObservedSwarm(boolean autolock, Optional<String> onlyManager, boolean abandoned, boolean otherNodes) {
        private static final SpecReader<ObservedSwarm> READER = SpecReader.of(ObservedSwarm.class);

        public static ObservedSwarm of(Entries values) {
            return READER.read(values);
        }
    }

    /** Returns the swarm's ID from the state. */
    public static Optional<String> id(ReadContext context) {
        return SwarmOutputs.stored(context).clusterId();
    }

    /** Returns the host on which the observed swarm was initialized. */
    public static Optional<Address> initializedOn(PlanContext context) {
        return context.observed(ADDRESS) instanceof Observed.Present(Entries _, Entries outputs)
                ? SwarmOutputs.of(outputs).initializedOn()
                : Optional.empty();
    }

    /** Returns whether the plan initializes a swarm that nothing can have been added to. */
    public static boolean isNew(PlanContext context) {
        return context.addresses(Kinds.SWARM).stream()
                        .anyMatch(swarm -> context.change(swarm) instanceof Change.Create create && !create.resumed())
                && context.addresses(Kinds.NODE).stream().noneMatch(context::isStored);
    }

    /** Returns the host of the observed swarm's only manager, or the one on which it was initialized if it has several. */
    public static Optional<Address> principalManager(PlanContext context) {
        return context.observed(ADDRESS) instanceof Observed.Present(Entries values, Entries _)
                ? ObservedSwarm.of(values).onlyManager().map(Address::parse).or(() -> initializedOn(context))
                : Optional.empty();
    }

    /** Returns the outputs to store for the swarm that the manager on {@code host} reports. */
    public static Entries outputs(Membership membership, Address host) {
        return caOutputs(membership)
                .with(ID, Values.text(membership.clusterId()))
                .with(FIRST_MANAGER, Values.text(host.toString()));
    }

    /** Returns the outputs to store for the swarm's certificate authority. */
    public static Entries caOutputs(Membership membership) {
        return Entries.NONE.with(
                CA_DIGEST, Values.text(digest(membership.cluster().trustRoot())));
    }

    /**
     * Returns the digest of a trust root as it appears in join tokens: the SHA-256 of the PEM text in base 36, padded
     * to 50 characters.
     */
    public static String digest(String trustRoot) {
        byte[] hash = Digests.of("SHA-256", trustRoot.getBytes(StandardCharsets.UTF_8));
        String digits = new BigInteger(1, hash).toString(36);
        return "0".repeat(50 - digits.length()) + digits;
    }
}
