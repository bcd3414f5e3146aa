package io.skep.swarm.node.membership;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.NodeAddresses;
import io.skep.swarm.manager.StaleMember;
import io.skep.swarm.node.model.NodeDocument;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Joins a host to the swarm unless it is already a member. The join token goes from a manager's response into the body
 * of a single request, and nowhere else.
 */
public record JoinNode(Address address, Entries spec) implements Step {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    @Override
    public Address target() {
        return address.as("host");
    }

    @Override
    public String title() {
        return "Join " + address.label() + " as " + Values.textOf(spec, "role").orElse("worker");
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        EngineApi engine = HostEngines.act(world, address);
        Instant end = world.now().plus(LIMIT);
        Membership before = world.poll(
                LIMIT.plusSeconds(30),
                address.label() + ": the engine did not finish starting swarm mode",
                // A join that is still pending in the background after the deadline has failed.
                () -> Optional.of(Membership.of(engine))
                        .filter(now -> !now.state().equals(Membership.PENDING)
                                || (now.brokenOff() && world.now().isAfter(end))));
        if (!before.inactive() && !member(world, engine, before)) {
            engine.post(ApiPath.to("/swarm/leave").with("force", "true"));
            before = before.left();
        }
        List<StaleAddress> around = before.inactive() ? StaleAddress.all(world) : List.of();
        for (StaleAddress former : around) {
            world.say(former.node().label() + " advertises its previous address " + former.told() + ". Redirecting " + address.label() + " to " + former.now());
            AddressRedirect.lay(world.connect(address.as("host")), former);
        }
        if (before.inactive()) {
            join(world, engine);
        }
        String id = world.poll(
                LIMIT,
                address.label() + ": the host did not become a member of the swarm",
                () -> joined(Membership.of(engine)));
        Entries outputs =
                world.poll(LIMIT, address.label() + ": the managers did not report the node as ready", () -> ready(world, id));
        // Another joining node may have removed the redirects from all hosts before this one was added.
        if (!around.isEmpty() && StaleAddress.all(world).isEmpty()) {
            AddressRedirect.end(world.connect(address.as("host")));
        }
        return outputs;
    }

    private void join(ApplyContext world, EngineApi engine) throws RemoteException, InterruptedException {
        String role = Values.textOf(spec, "role").orElse("worker");
        NodeAddresses addresses = NodeAddresses.of(world, address.as("host"), spec);
        String availability = Values.textOf(spec, "availability").orElse("active");
        JoinParameters invitation = JoinParameters.fetch(world, role);
        try {
            engine.post(ApiPath.to("/swarm/join"), invitation.document(addresses, availability));
        } catch (EngineError error) {
            // After its own 20-second timeout, the engine keeps trying in the background. The caller polls for the
            // result.
            if (!error.words().contains("continue in the background")) {
                throw error;
            }
        }
    }

    /**
     * Returns whether the host is an active member of the swarm. Returns false if it must leave and rejoin, because an
     * earlier join failed or the managers no longer know a node that skep joined.
     */
    private boolean member(ApplyContext world, EngineApi engine, Membership membership)
            throws RemoteException, InterruptedException {
        if (membership.brokenOff()) {
            world.say("An earlier join of " + address.label() + " failed. The host will leave and rejoin");
            return false;
        }
        if (membership.locked() && NodeDocument.recordedId(world, address).isPresent()) {
            throw new RemoteException(
                    address.label() + ": the engine has restarted and is locked. Run `skep apply` to unlock it",
                    false);
        }
        String id = membership.nodeId();
        boolean known = !id.isEmpty()
                && Managers.act(world, manager -> manager.find(NodeDocument.route(id)))
                        .isPresent();
        if (known && membership.active()) {
            return true;
        }
        boolean ours = !id.isEmpty()
                && NodeDocument.recordedId(world, address).filter(id::equals).isPresent();
        if (!known && (ours || leftover(world, membership))) {
            world.say("The managers no longer know " + address.label() + ". The host will leave and rejoin");
            return false;
        }
        String trouble = membership.trouble().isEmpty() ? "" : ": " + membership.trouble();
        String which = known ? "the host's swarm membership is broken" : "the host is in another swarm";
        throw new RemoteException(
                engine.host() + ": " + which + " (" + membership.state() + trouble + "). Run `docker swarm leave --force` on the host, then run `skep apply` again",
                false);
    }

    private static boolean leftover(ApplyContext world, Membership membership) throws InterruptedException {
        Optional<String> swarm = Managers.find(world) instanceof Managers.Found.Reached reached
                ? Optional.of(reached.membership().clusterId())
                : Optional.empty();
        return StaleMember.is(world, membership, swarm);
    }

    private Optional<String> joined(Membership membership) throws RemoteException {
        if (membership.state().equals("error") || membership.state().equals("locked")) {
            throw new RemoteException(
                    address.label() + ": joining the swarm failed (" + membership.state() + "): "
                            + membership.trouble(),
                    false);
        }
        return Optional.of(membership.nodeId()).filter(id -> membership.active() && !id.isEmpty());
    }

    private Optional<Entries> ready(ApplyContext world, String id) throws RemoteException, InterruptedException {
        Optional<ObjectNode> entry = Managers.once(world, manager -> manager.find(NodeDocument.route(id)));
        return entry.filter(found -> NodeDocument.state(found).equals("ready"))
                .filter(found -> !NodeDocument.manager(found) || NodeDocument.reachable(found))
                .map(NodeDocument::outputs);
    }
}
