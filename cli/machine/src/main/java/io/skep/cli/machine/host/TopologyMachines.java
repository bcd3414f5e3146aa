package io.skep.cli.machine.host;

import io.skep.cli.access.SshConfig;
import io.skep.cli.access.TlsEngines;
import io.skep.cli.context.CommandContext;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.context.StateLocalizer;
import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.drivers.machine.Plugin.MachineState;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.pace.SshPort;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.resource.HostOutputs;
import io.skep.provision.ssh.config.SshSyntax;
import io.skep.provision.tls.context.TlsEngine;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Presents the hosts of a topology as machines, using the data in the state. Docker Machine's commands can inspect
 * these hosts and log in to them, but only the topology can change them.
 */
public final class TopologyMachines implements MachineReader {
    private static final String DRIVER_PREFIX = "skep:";
    private static final String DRIVER_BLOCK = "Driver";

    private final SkepCommand skep;

    /**
     * Creates a view of one topology's hosts.
     *
     * @param directory the topology's directory
     */
    public TopologyMachines(Path directory, CommandContext context) {
        this.skep = SkepCommand.inDirectory(directory, context);
    }

    /** Returns whether the machine is a host of a topology. */
    public static boolean isTopologyHost(MachineConfig machine) {
        return machine.driverName().startsWith(DRIVER_PREFIX);
    }

    /** Returns the alias of a topology's host in the generated ssh_config. */
    public static String sshAlias(MachineConfig machine) {
        return SshSyntax.alias(machine.name());
    }

    /** Returns the error for a command that would modify a host of a topology. */
    public static MachineError readOnlyError(MachineConfig machine) {
        return MachineError.failed("\"" + machine.name() + "\" is managed by a topology as "
                + machine.text(DRIVER_BLOCK, "Address") + ". To change it, edit the topology and run `skep apply`."
                + " To power it off or on, run `skep stop`, `skep start` or `skep restart`.");
    }

    /** Returns all hosts in the state, sorted by name, or an empty list if there is no state. */
    public List<MachineConfig> machines() {
        return StateLocalizer.loadState(skep, List.of()).stream()
                .flatMap(state -> SshConfig.sshHosts(state).entrySet().stream())
                .map(entry -> toConfig(entry.getKey(), entry.getValue()))
                .toList();
    }

    private MachineConfig toConfig(String name, ResourceState host) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("Address", host.address().toString());
        fields.put("MachineName", name);
        Endpoint.fromOutputs(new LocalPaths(skep.directory()).resolve(host.outputs()))
                .ifPresent(endpoint -> {
                    fields.put("IPAddress", endpoint.address());
                    fields.put("SSHUser", endpoint.user());
                    fields.put("SSHPort", endpoint.port());
                    fields.put(
                            "SSHKeyPath",
                            endpoint.credentials().key().map(Path::toString).orElse(""));
                    fields.put("Jump", endpoint.via().isPresent());
                });
        String driver = HostOutputs.of(host.spec()).driver().orElse("");
        return MachineConfig.of(name, DRIVER_PREFIX + driver, fields, new LinkedHashMap<>());
    }

    @Override
    public boolean hasSsh() {
        return true;
    }

    @Override
    public MachineAccess access(MachineConfig machine) {
        return new MachineAccess(
                address(machine),
                machine.number(DRIVER_BLOCK, "SSHPort"),
                machine.text(DRIVER_BLOCK, "SSHUser"),
                machine.text(DRIVER_BLOCK, "SSHKeyPath"),
                MachineAccess.DEFAULT_ENGINE_PORT);
    }

    /** Writes and returns the topology's ssh_config, which also includes any jump hosts. */
    @Override
    public Optional<Path> sshConfig(MachineConfig machine) {
        SshConfig config = new SshConfig(skep);
        StateLocalizer.loadState(skep, List.of()).ifPresent(config::write);
        return Optional.of(config.file());
    }

    @Override
    public Optional<Path> certificateDirectory(MachineConfig machine) {
        return Optional.of(engine(machine).certificateDirectory());
    }

    @Override
    public Optional<SshPort> sshPort(MachineConfig machine) {
        return machine.bool(DRIVER_BLOCK, "Jump") ? Optional.empty() : MachineReader.super.sshPort(machine);
    }

    /** Probes the SSH port. A host behind a jump host cannot be probed directly and is assumed to be running. */
    @Override
    public MachineState state(MachineConfig machine) {
        return machine.bool(DRIVER_BLOCK, "Jump")
                        || MachineAccess.isRunning(address(machine), machine.number(DRIVER_BLOCK, "SSHPort"))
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
        } catch (UserError e) {
            throw MachineError.failed(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public String address(MachineConfig machine) {
        return machine.text(DRIVER_BLOCK, "IPAddress");
    }
}
