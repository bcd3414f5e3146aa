package io.skep.swarm.node.model;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.failure.NextStep;
import io.skep.plans.network.HostLinks;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.manager.AdvertiseAddress;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.NodeAddresses;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * Forces a new cluster from the Raft data of one surviving manager, like {@code docker swarm
 * init --force-new-cluster}.
 */
public final class ForcedCluster {

    private ForcedCluster() {}

    /**
     * Returns the body of {@code POST /swarm/init}. The settings that are fixed at initialization are sent again,
     * because the engine would otherwise reset them to its defaults. The engine keeps all other settings.
     */
    @RequiresEffect(Effect.InterruptsNode.class)
    public static ObjectNode initRequest(ApplyContext context, Address host, Entries spec, Entries nodeSpec)
            throws RemoteException, InterruptedException {
        Entries desired = context.resolve(spec);
        ObjectNode document = NodeAddresses.of(context, host, nodeSpec)
                .forInit(HostLinks.read(context, host))
                .toInitRequest(desired);
        document.put("ForceNewCluster", true);
        document.set("Spec", EngineJson.object());
        return document;
    }

    /**
     * Gives a swarm's only manager a new advertised address, if its host no longer has the old one.
     * This forces a new cluster, because the engine accepts a new address in no other way.
     */
    public static void readvertise(ApplyContext context, Address host, Entries spec, Entries nodeSpec)
            throws RemoteException, InterruptedException {
        EngineApi engine = HostEngines.api(context, host);
        Membership before = Membership.of(engine);
        if (!before.isOnlyManager()
                || !AdvertiseAddress.hasLostAddress(context, host, before, context.resolve(nodeSpec))) {
            return;
        }
        if (before.cluster().isAutolocked()) {
            throw new RemoteException(
                            host.label() + " still advertises " + before.address()
                                    + ", and an autolocked manager would lose its swarm if that address were changed (moby/moby#36852)",
                            /* retryable= */ false)
                    .advising(
                            NextStep.manual("Set autolock = false until the next apply has succeeded."),
                            NextStep.skep("apply", "-target=" + Cluster.ADDRESS),
                            NextStep.skep("apply"));
        }
        engine.post(ApiPath.to("/swarm/init"), initRequest(context, host, spec, nodeSpec));
        awaitLeader(context, host);
    }

    /** Waits until the host is a manager that has a leader, and returns its membership. */
    public static Membership awaitLeader(ApplyContext context, Address host)
            throws RemoteException, InterruptedException {
        EngineApi engine = HostEngines.api(context, host);
        return context.poll(
                Duration.ofMinutes(3),
                host.label() + ": the swarm still has no leader",
                () -> Membership.of(engine),
                current -> current.isManager() && !current.isLeaderless(),
                Membership::describe);
    }

    /**
     * Returns the settings that are fixed at initialization, which {@link #initRequest} must send
     * again.
     */
    public static Entries immutableSettings(Entries spec) {
        Entries settings = Entries.NONE;
        for (String name : List.of("default_addr_pool", "subnet_size", "data_path_port")) {
            settings = settings.with(name, spec.get(name));
        }
        return settings;
    }
}
