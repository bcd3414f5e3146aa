package io.skep.cli.machine.host;

import io.skep.cli.access.SshConfig;
import io.skep.cli.access.SshSyntax;
import io.skep.cli.access.TlsEngine;
import io.skep.cli.access.TlsEngines;
import io.skep.cli.context.Checkout;
import io.skep.cli.context.CommandContext;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The hosts of a topology, as Docker Machine's commands know machines. What is said of them is read from the state. They can be looked at and logged
 * in to; only their topology changes them.
 */
public final class TopologyMachines implements MachineLook {
    private static final String DRIVER = "skep:";
    private static final String BLOCK = "Driver";

    private final SkepCommand skep;

    /**
     * Those of one topology.
     *
     * @param folder the topology's
     */
    public TopologyMachines(Path folder, CommandContext around) {
        this.skep = SkepCommand.in(folder, around);
    }

    /** Whether a machine is such a host. */
    public static boolean is(MachineConfig machine) {
        return machine.driverName().startsWith(DRIVER);
    }

    /** Returns the name of such a host in its ssh_config. */
    public static String sshAlias(MachineConfig machine) {
        return SshSyntax.alias(machine.name());
    }

    /** What a command says that would change one. */
    public static MachineError refusal(MachineConfig machine) {
        return MachineError.failed("\"" + machine.name() + "\" is " + machine.text(BLOCK, "Address")
                + " of a topology, which alone changes it: edit that, and type skep apply."
                + " To turn it off or on, type skep stop, start or restart");
    }

    /** All that are recorded, in the order of their names; none where nothing is. */
    public List<MachineConfig> machines() {
        return Checkout.state(skep, List.of()).stream()
                .flatMap(state -> SshConfig.recorded(state).entrySet().stream())
                .map(each -> machine(each.getKey(), each.getValue()))
                .toList();
    }

    private MachineConfig machine(String name, ResourceState host) {
        Map<String, @Nullable Object> way = new LinkedHashMap<>();
        way.put("Address", host.address().toString());
        way.put("MachineName", name);
        Endpoint.fromOutputs(new LocalPaths(skep.directory()).resolve(host.outputs()))
                .ifPresent(endpoint -> {
                    way.put("IPAddress", endpoint.address());
                    way.put("SSHUser", endpoint.user());
                    way.put("SSHPort", endpoint.port());
                    way.put(
                            "SSHKeyPath",
                            endpoint.credentials().key().map(Path::toString).orElse(""));
                    way.put("Jump", endpoint.via().isPresent());
                });
        String driver = Values.textOf(host.spec(), "driver").orElse("");
        return MachineConfig.of(name, DRIVER + driver, way, new LinkedHashMap<>());
    }

    @Override
    public boolean reached() {
        return true;
    }

    @Override
    public MachineAccess access(MachineConfig machine) {
        return new MachineAccess(
                address(machine),
                machine.number(BLOCK, "SSHPort"),
                machine.text(BLOCK, "SSHUser"),
                machine.text(BLOCK, "SSHKeyPath"),
                MachineAccess.ENGINE);
    }

    /** The one that knows the jumps on the way, too. */
    @Override
    public Optional<Path> sshConfig(MachineConfig machine) {
        SshConfig config = new SshConfig(skep);
        Checkout.state(skep, List.of()).ifPresent(config::write);
        return Optional.of(config.file());
    }

    @Override
    public Optional<Path> certificates(MachineConfig machine) {
        return Optional.of(engine(machine).files());
    }

    /** One behind another host cannot be asked from here, and is taken to be as it was left. */
    @Override
    public MachineState state(MachineConfig machine) {
        return machine.truth(BLOCK, "Jump") || OpenPort.answers(address(machine), machine.number(BLOCK, "SSHPort"))
                ? MachineState.RUNNING
                : MachineState.STOPPED;
    }

    @Override
    public String url(MachineConfig machine) {
        return engine(machine).endpoint();
    }

    private TlsEngine engine(MachineConfig machine) {
        try {
            return TlsEngines.find(skep, Optional.of(machine.name()), Optional.empty());
        } catch (UserError none) {
            throw MachineError.failed(String.valueOf(none.getMessage()));
        }
    }

    @Override
    public String address(MachineConfig machine) {
        return machine.text(BLOCK, "IPAddress");
    }
}
