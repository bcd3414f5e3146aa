package io.skep.cli.machine.host;

import io.skep.cli.connection.HostConnections;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.host.MachineContext.TlsFile;
import io.skep.cli.machine.host.engine.DesiredEngine;
import io.skep.cli.machine.host.engine.InstallUrlOption;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.installer.script.InstallUrl;
import io.skep.provision.facts.HostFacts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Provisions a machine by writing a topology into the machine's directory and applying it. The topology's state is
 * stored there too, so the next {@code provision} resumes a run that was killed.
 *
 * @param machine the machine to provision
 */
public record MachineProvisioner(MachineContext context, MachineConfig machine) {
    private static final String DIRECTORY_NAME = "skep";
    private static final Command REBOOT = Command.mutating("systemctl", "reboot")
            .or(Command.mutating("systemctl", "reboot", "--force"))
            .or(Command.mutating("reboot"));
    private static final String PERSIST_HOSTNAME_SCRIPT = """
            echo "$1" > /etc/hostname && { grep -qx "127.0.1.1 $1" /etc/hosts || printf '\\n127.0.1.1 %s\\n' "$1" >> /etc/hosts; }""";
    private static final Address HOST = Address.of(Kinds.HOST, MachineTopology.HOST_NAME);

    /** Provisions the machine so that it matches its stored config. */
    public void apply() throws InterruptedException {
        applyTopology(readSetting("renewal"), storedEngine());
    }

    /** Provisions the machine with a new key and certificate for the engine. */
    public void renewCertificates() throws InterruptedException {
        applyTopology(context.commandContext().clock().now().toString(), storedEngine());
    }

    /** Provisions the machine with the latest engine that its package repositories offer. */
    public void upgrade() throws InterruptedException {
        requireSsh();
        String operationId =
                "newest-engine-" + context.commandContext().clock().now().toEpochMilli();
        applyTopology(
                readSetting("renewal"),
                withConnection(connection -> DesiredEngine.latest(machine.name(), connection, operationId)));
    }

    /** Reboots the machine, which drops its connections. */
    void reboot() throws InterruptedException {
        requireSsh();
        withConnection(connection -> {
            try {
                connection.run(REBOOT);
            } catch (RemoteException e) {
                // Expected: the reboot can drop the connection before the host responds.
            }
            return machine;
        });
    }

    /** An operation that uses a connection to the machine. */
    private interface RemoteOperation<T> {
        T run(Connection connection) throws RemoteException, InterruptedException;
    }

    private <T> T withConnection(RemoteOperation<T> operation) throws InterruptedException {
        Entries outputs = new LocalPaths(topologyDirectory()).resolve(hostOutputs());
        try (HostConnections connections = context.connect(topologyDirectory().resolve(".skep"))) {
            if (machine.hasLineage() && readSetting("prepared").isEmpty()) {
                connections.expectBoot(HOST);
            }
            return operation.run(connections.connect(HOST, outputs));
        } catch (RemoteException | UserError e) {
            throw MachineError.failed(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Returns the host resource's outputs, which contain its connection details. If Docker Machine created the host and
     * skep has never provisioned it, first adds the host to the state without changing it.
     */
    private Entries hostOutputs() throws InterruptedException {
        if (storedHostOutputs().isEmpty()) {
            writeTopology(readSetting("renewal"), storedEngine());
            runSkep("apply", "-target=" + HOST);
        }
        return storedHostOutputs().orElseThrow();
    }

    private Optional<Entries> storedHostOutputs() {
        return SkepCommand.inDirectory(topologyDirectory(), context.commandContext())
                .state()
                .flatMap(state -> Optional.ofNullable(state.resources().get(HOST)))
                .map(ResourceState::outputs);
    }

    private void applyTopology(String renewalToken, DesiredEngine engine) throws InterruptedException {
        requireSsh();
        writeTopology(renewalToken, engine);
        writeSetting("renewal", renewalToken);
        writeSetting("version", engine.format());
        if (readSetting("prepared").isEmpty()) {
            // Apply the host resource first, because the machine's address may differ from the one in the state.
            runSkep("apply", "-target=" + HOST);
            setHostname();
            Optional<InstallUrl> script = InstallUrlOption.of(machine).script();
            if (script.isPresent()) {
                runInstallScript(script.get());
            }
            writeSetting("prepared", "yes");
        }
        runSkep("apply");
    }

    /** Sets the hostname to the machine name. Scripts rely on this, because a swarm node is named after its host. */
    private void setHostname() throws InterruptedException {
        Command command = Command.mutating("hostname", machine.name())
                .or(Command.mutating("sysctl", "-qw", "kernel.hostname=" + machine.name()))
                .and(Command.mutating("sh", "-c", PERSIST_HOSTNAME_SCRIPT, "sh", machine.name()));
        if (withConnection(connection -> connection.run(command, _ -> {}, context.err()::println)) != 0) {
            throw resumableError("setting the hostname failed");
        }
    }

    private void runInstallScript(InstallUrl script) throws InterruptedException {
        String operationId =
                "install-url-" + context.commandContext().clock().now().toEpochMilli();
        CommandResult result = withConnection(connection -> connection.runDetached(
                operationId,
                script.install(HostFacts.of(connection)),
                line -> context.announce("(" + machine.name() + ") " + line)));
        if (!result.isSuccess()) {
            throw resumableError("the --engine-install-url script exited with code " + result.exitCode());
        }
    }

    private void writeTopology(String renewalToken, DesiredEngine engine) throws InterruptedException {
        MachineAccess access = context.drivers().reader(machine).access(machine);
        new MachineHostKey(context, machine).scanIfUnknown(access);
        MachineTopology topology = new MachineTopology(
                machine,
                access,
                List.of(context.path(TlsFile.CA, machine), context.path(TlsFile.CA_KEY, machine)),
                context.store().directory(machine.name()),
                renewalToken,
                engine);
        context.store().write(topologyDirectory().resolve("topology.json"), topology.toJson());
    }

    private void requireSsh() {
        if (!context.drivers().reader(machine).hasSsh()) {
            throw MachineError.failed(
                    "Machine \"" + machine.name() + "\" has no driver, so skep cannot run commands on it.");
        }
    }

    private void runSkep(String command, String... extraArgs) {
        List<String> args = new ArrayList<>(
                List.of("-chdir=" + topologyDirectory(), command, "-auto-approve", "-input=false", "-summary"));
        args.addAll(List.of(extraArgs));
        int exitCode = context.skep().run(args, context.commandContext());
        if (exitCode != ExitCode.SUCCESS.number()) {
            throw resumableError("provisioning failed with the errors above");
        }
    }

    private MachineError resumableError(String reason) {
        return MachineError.failed("Machine \"" + machine.name() + "\": " + reason + ". To resume, run: "
                + context.program() + " provision " + machine.name());
    }

    private Path topologyDirectory() {
        return context.store().directory(machine.name()).resolve(DIRECTORY_NAME);
    }

    private DesiredEngine storedEngine() {
        return DesiredEngine.parse(readSetting("version"));
    }

    private String readSetting(String name) {
        Path file = topologyDirectory().resolve(name);
        try {
            return Files.exists(file) ? Files.readString(file).strip() : "";
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    private void writeSetting(String name, String value) {
        if (!value.isEmpty()) {
            context.store().write(topologyDirectory().resolve(name), value + "\n");
        }
    }
}
