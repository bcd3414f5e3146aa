package io.skep.swarm.network;

import static io.skep.swarm.network.host.HostLinks.USUAL_MTU;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.network.host.HostLinks;
import java.time.Duration;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Creates the two networks that swarm mode otherwise creates by itself, and always with an MTU of 1500. */
public final class BuiltInNetworks {

    /** The local network through which tasks reach everything outside their overlay networks. */
    public static final String GATEWAY_BRIDGE = "docker_gwbridge";

    private static final ApiPath CREATE = ApiPath.to("/networks/create");
    private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(30);

    private BuiltInNetworks() {}

    /**
     * Gives a host that is about to become a node a gateway bridge, unless it has one. The bridge fits the default route,
     * and the link with the host's address for overlay traffic, on which tasks reach the nodes' neighbors.
     */
    public static void fitGatewayBridge(ApplyContext context, EngineApi engine, HostLinks host, String address)
            throws RemoteException, InterruptedException {
        int mtu = Math.min(host.outboundMtu(), host.mtuAt(address));
        if (mtu >= USUAL_MTU || SwarmNetwork.local(engine, GATEWAY_BRIDGE).isPresent()) {
            return;
        }
        ObjectNode request = EngineJson.object()
                .put("Name", GATEWAY_BRIDGE)
                .put("Driver", "bridge")
                .put("CheckDuplicate", true);
        // The same options as the engine gives it.
        request.putObject("Options")
                .put("com.docker.network.bridge.name", GATEWAY_BRIDGE)
                .put("com.docker.network.bridge.enable_icc", "false")
                .put("com.docker.network.bridge.enable_ip_masquerade", "true");
        engine.post(CREATE, OverlayMtu.limit(request, mtu));
        context.progress("note: " + GATEWAY_BRIDGE + " gets the MTU of the host's link, " + mtu);
    }

    /** Replaces the default ingress network of a new swarm with one that has this MTU. Resumes after an interruption. */
    @WithoutEffect("the swarm has no services yet")
    public static void fitIngress(ApplyContext context, EngineApi manager, int mtu)
            throws RemoteException, InterruptedException {
        Optional<SwarmNetwork> existing = SwarmNetwork.ingress(manager);
        if (existing.isPresent()) {
            if (existing.get().mtu().isPresent()
                    || !OwnerLabels.hasNoOwner(existing.get().labels())
                    || !manager.list(ApiPath.to("/services")).isEmpty()) {
                return;
            }
            NetworkRemover.delete(manager, existing.get().id(), true);
            context.poll(
                    REMOVAL_TIMEOUT,
                    manager.host() + ": the default ingress network was not removed",
                    () -> SwarmNetwork.find(manager, existing.get().id()),
                    Optional::isEmpty,
                    _ -> "the engine still lists it");
        }
        createIngress(manager, mtu);
    }

    /** Creates the same network as the engine does when it initializes a swarm, except for a smaller MTU. */
    static void createIngress(EngineApi manager, int mtu) throws RemoteException, InterruptedException {
        ObjectNode request = EngineJson.object()
                .put("Name", "ingress")
                .put("Driver", "overlay")
                .put("Ingress", true);
        manager.post(CREATE, OverlayMtu.limit(request, mtu));
    }
}
