package io.skep.cli.machine.host;

import io.skep.cli.Main;
import io.skep.cli.connection.HostConnections;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.machine.args.MachineError;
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
    private static final String FOLDER = "skep";
    private static final Command REBOOT = Command.changing("systemctl", "reboot")
            .or(Command.changing("systemctl", "reboot", "--force"))
            .or(Command.changing("reboot"));
    private static final String KEEP_NAME = """
            echo "$1" > /etc/hostname && { grep -qx "127.0.1.1 $1" /etc/hosts || printf '\\n127.0.1.1 %s\\n' "$1" >> /etc/hosts; }""";
    private static final Address HOST = Address.of("host", MachineTopology.HOST);

    /** Brings the machine in line with its stored config. */
    public void apply() throws InterruptedException {
        apply(kept("renewal"), engine());
    }

    /** Provisions the machine with a new key and certificate for the engine. */
    public void renewCertificates() throws InterruptedException {
        apply(context.around().pace().now().toString(), engine());
    }

    /** Provisions the machine with the latest engine that its package repositories offer. */
    public void upgrade() throws InterruptedException {
        refuseUnreached();
        String id = "newest-engine-" + context.around().pace().now().toEpochMilli();
        apply(kept("renewal"), connected(connection -> DesiredEngine.newest(machine.name(), connection, id)));
    }

    /** Reboots the machine, which drops its connections. */
    void reboot() throws InterruptedException {
        refuseUnreached();
        connected(connection -> {
            try {
                connection.run(REBOOT);
            } catch (RemoteException lost) {
                // The host went down before it could respond, which is what the command asked for.
            }
            return machine;
        });
    }

    /** An operation that uses a connection to the machine. */
    private interface Doing<T> {
        T on(Connection connection) throws RemoteException, InterruptedException;
    }

    private <T> T connected(Doing<T> doing) throws InterruptedException {
        Entries outputs = new LocalPaths(folder()).resolve(host());
        try (HostConnections connections = context.around()
                .rooms()
                .get()
                .connecting()
                .apply(folder().resolve(".skep"), context.around().pace())) {
            return doing.on(connections.connect(HOST, outputs));
        } catch (RemoteException | UserError failed) {
            throw MachineError.failed(String.valueOf(failed.getMessage()));
        }
    }

    /**
     * Returns the host's outputs, which say how to connect to it. If Docker Machine created the host and skep has never
     * provisioned it, first adds it to the state without changing it.
     */
    private Entries host() throws InterruptedException {
        if (recorded().isEmpty()) {
            write(kept("renewal"), engine());
            run("apply", "-target=" + HOST);
        }
        return recorded().orElseThrow();
    }

    private Optional<Entries> recorded() {
        return SkepCommand.in(folder(), context.around())
                .state()
                .flatMap(state -> Optional.ofNullable(state.resources().get(HOST)))
                .map(ResourceState::outputs);
    }

    private void apply(String renewal, DesiredEngine engine) throws InterruptedException {
        refuseUnreached();
        write(renewal, engine);
        keep("renewal", renewal);
        keep("version", engine.text());
        if (kept("prepared").isEmpty()) {
            // The machine's address may differ from the one in the state.
            run("apply", "-target=" + HOST);
            name();
            Optional<InstallUrl> script = InstallUrlOption.of(machine).script();
            if (script.isPresent()) {
                install(script.get());
            }
            keep("prepared", "yes");
        }
        run("apply");
    }

    /** Sets the hostname to the machine name. Scripts rely on this, because a swarm node is named after its host. */
    private void name() throws InterruptedException {
        Command naming = Command.changing("hostname", machine.name())
                .or(Command.changing("sysctl", "-qw", "kernel.hostname=" + machine.name()))
                .and(Command.changing("sh", "-c", KEEP_NAME, "sh", machine.name()));
        if (connected(connection -> connection.run(naming, _ -> {}, context.err()::println)) != 0) {
            throw failure("setting the hostname failed");
        }
    }

    private void install(InstallUrl script) throws InterruptedException {
        String id = "install-url-" + context.around().pace().now().toEpochMilli();
        CommandResult ran =
                connected(connection -> connection.runDetached(id, script.install(HostFacts.of(connection)), line -> {
                    context.out().println("(" + machine.name() + ") " + line);
                    context.out().flush();
                }));
        if (!ran.ok()) {
            throw failure("the --engine-install-url script exited with code " + ran.exit());
        }
    }

    private void write(String renewal, DesiredEngine engine) throws InterruptedException {
        MachineAccess access = context.drivers().of(machine).access(machine);
        new MachineHostKey(context, machine).learn(access);
        MachineTopology topology = new MachineTopology(
                machine,
                access,
                List.of(
                        context.certificate(machine, "tls-ca-cert", "ca.pem"),
                        context.certificate(machine, "tls-ca-key", "ca-key.pem")),
                context.store().folder(machine.name()),
                renewal,
                engine);
        context.store().write(folder().resolve("topology.json"), topology.text());
    }

    private void refuseUnreached() {
        if (!context.drivers().of(machine).reached()) {
            throw MachineError.failed(
                    "Machine \"" + machine.name() + "\" has no driver, so skep cannot run commands on it.");
        }
    }

    private void run(String act, String... more) {
        List<String> words =
                new ArrayList<>(List.of("-chdir=" + folder(), act, "-auto-approve", "-input=false", "-summary"));
        words.addAll(List.of(more));
        int code = Main.run(words, context.around());
        if (code != ExitCode.SUCCESS.number()) {
            throw failure("provisioning failed with the errors above");
        }
    }

    private MachineError failure(String what) {
        return MachineError.failed("Machine \"" + machine.name() + "\": " + what + ". To resume, run: " + context.program() + " provision " + machine.name());
    }

    private Path folder() {
        return context.store().folder(machine.name()).resolve(FOLDER);
    }

    private DesiredEngine engine() {
        return DesiredEngine.of(kept("version"));
    }

    private String kept(String name) {
        Path file = folder().resolve(name);
        try {
            return Files.exists(file) ? Files.readString(file).strip() : "";
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot read " + file, failed);
        }
    }

    private void keep(String name, String value) {
        if (!value.isEmpty()) {
            context.store().write(folder().resolve(name), value + "\n");
        }
    }
}
