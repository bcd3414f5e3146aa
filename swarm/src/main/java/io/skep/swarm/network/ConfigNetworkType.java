package io.skep.swarm.network;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ClusterBlock;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.manager.HostEngines;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import tools.jackson.databind.node.ObjectNode;

/**
 * The {@code config_network} resource type: a config-only network on the engine of each listed host, which swarm
 * networks refer to with {@code config_from}. If it is changed outside skep on one host, it is recreated on that host.
 */
public final class ConfigNetworkType implements ResourceType {

    /** Returns the block type for {@code config_network "name" { ... }}. */
    public static BlockType block() {
        return new ClusterBlock(new ConfigNetworkType(), _ -> List.of(), new NetworkValidator(), AddressPools::settled);
    }

    @Override
    public String kind() {
        return "config_network";
    }

    @Override
    public Schema schema() {
        return ConfigNetworkSchema.SCHEMA;
    }

    @Override
    public List<String> outputs() {
        return List.of("name");
    }

    @Override
    public Observed look(ReadContext window, RefreshTarget target) throws InterruptedException {
        TreeSet<Address> hosts = new TreeSet<>();
        target.wanted().ifPresent(spec -> hosts.addAll(ConfigNetworks.hosts(spec)));
        target.recorded().ifPresent(spec -> hosts.addAll(ConfigNetworks.hosts(spec)));
        String name = Values.textOf(target.outputs(), "name")
                .orElseGet(() -> ConfigNetworks.name(target.address(), target.spec()));
        List<Address> having = new ArrayList<>();
        Optional<Entries> settings = Optional.empty();
        for (Address host : hosts) {
            if (!(window.seen(host.as("engine")) instanceof Observed.Present)) {
                continue;
            }
            try {
                Optional<ObjectNode> network = ConfigNetworks.find(HostEngines.look(window, host), name);
                Optional<String> foreign =
                        network.flatMap(each -> OwnerLabels.foreign(each.path("Labels"), window.ownership()));
                if (foreign.isPresent()) {
                    return new Observed.Foreign("network " + name + " exists on " + ObjectNames.shown(host) + ", but " + foreign.get());
                }
                Optional<Entries> there = network.map(ConfigNetworks::seen);
                settings = settings.or(() -> there);
                if (there.isPresent() && there.equals(settings)) {
                    having.add(host);
                }
            } catch (RemoteException error) {
                return new Observed.Unreachable(ErrorText.of(error));
            }
        }
        return settings.isEmpty()
                ? new Observed.Absent()
                : new Observed.Present(
                        settings.get().with(ConfigNetworkSchema.HOSTS, ConfigNetworks.texts(having)),
                        Entries.NONE.with("name", Values.text(name)));
    }

    @Override
    public List<Step> steps(Change change, PlanContext planned) {
        return switch (change) {
            case Change.Create(Address address, Entries after, boolean _) -> created(address, after);
            case Change.Update(Address address, Entries before, Entries after, var _) -> {
                List<Step> steps = new ArrayList<>(removed(address, without(before, after), planned));
                steps.addAll(created(address, after));
                yield steps;
            }
            case Change.Delete(Address address, Entries before, String _) -> removed(address, before, planned);
            // The planner passes the delete and the create of a replacement as separate changes.
            case Change.Replace _, Change.Forget _, Change.NoOp _ -> List.of();
        };
    }

    private static List<Step> created(Address address, Entries spec) {
        List<Step> steps = new ArrayList<>();
        ConfigNetworks.hosts(spec).forEach(host -> steps.add(new CreateConfigNetwork(address, host.toString(), spec)));
        return steps;
    }

    /** Returns the steps that remove the network from its hosts, skipping hosts that are being destroyed. */
    private static List<Step> removed(Address address, Entries spec, PlanContext planned) {
        List<Step> steps = new ArrayList<>();
        for (Address host : ConfigNetworks.hosts(spec)) {
            if (!(planned.change(host) instanceof Change.Delete)) {
                steps.add(new RemoveConfigNetwork(address, host.toString(), ConfigNetworks.name(address, spec)));
            }
        }
        return steps;
    }

    private static Entries without(Entries before, Entries after) {
        List<Address> left = new ArrayList<>(ConfigNetworks.hosts(before));
        left.removeAll(ConfigNetworks.hosts(after));
        return before.with(ConfigNetworkSchema.HOSTS, ConfigNetworks.texts(left));
    }

    @Override
    public Map<String, Class<? extends Step>> acts() {
        return Map.of(
                "CreateConfigNetwork", CreateConfigNetwork.class,
                "RemoveConfigNetwork", RemoveConfigNetwork.class);
    }
}
