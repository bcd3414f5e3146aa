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
 * What is done on a machine: its topology is written beside its record, and skep applies that. The topology's state lies there, too, so that a run
 * that was killed is gone on with by the next {@code provision}.
 *
 * @param machine that is worked on
 */
public record MachineProvisioner(MachineContext context, MachineConfig machine) {
    private static final String FOLDER = "skep";
    private static final Command REBOOT = Command.changing("systemctl", "reboot")
            .or(Command.changing("systemctl", "reboot", "--force"))
            .or(Command.changing("reboot"));
    private static final String KEEP_NAME = """
            echo "$1" > /etc/hostname && { grep -qx "127.0.1.1 $1" /etc/hosts || printf '\\n127.0.1.1 %s\\n' "$1" >> /etc/hosts; }""";
    private static final Address HOST = Address.of("host", MachineTopology.HOST);

    /** Makes the machine what its record says. */
    public void apply() throws InterruptedException {
        apply(kept("renewal"), engine());
    }

    /** The same with another key and certificate for the engine. */
    public void renewCertificates() throws InterruptedException {
        apply(context.around().pace().now().toString(), engine());
    }

    /** The same with the newest engine that the machine's packages offer. */
    public void upgrade() throws InterruptedException {
        refuseUnreached();
        String id = "newest-engine-" + context.around().pace().now().toEpochMilli();
        apply(kept("renewal"), connected(connection -> DesiredEngine.newest(machine.name(), connection, id)));
    }

    /** Starts the machine anew; its connections are lost then. */
    void reboot() throws InterruptedException {
        refuseUnreached();
        connected(connection -> {
            try {
                connection.run(REBOOT);
            } catch (RemoteException lost) {
                // It went down before it could answer, as was asked.
            }
            return machine;
        });
    }

    /** What is done over a connection. */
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

    /** How its host is reached. One that skep never worked on, as Docker Machine made it, is recorded for that; nothing is changed there. */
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
            // The machine may have another address than the one that is recorded.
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

    /** Scripts count on it: a node of a swarm is called as its host is. */
    private void name() throws InterruptedException {
        Command naming = Command.changing("hostname", machine.name())
                .or(Command.changing("sysctl", "-qw", "kernel.hostname=" + machine.name()))
                .and(Command.changing("sh", "-c", KEEP_NAME, "sh", machine.name()));
        if (connected(connection -> connection.run(naming, _ -> {}, context.err()::println)) != 0) {
            throw failure("it does not take its name");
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
            throw failure("the script of --engine-install-url ended with " + ran.exit());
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
                    "Machine \"" + machine.name() + "\" has no driver, so nothing can be done on it.");
        }
    }

    private void run(String act, String... more) {
        List<String> words =
                new ArrayList<>(List.of("-chdir=" + folder(), act, "-auto-approve", "-input=false", "-summary"));
        words.addAll(List.of(more));
        int code = Main.run(words, context.around());
        if (code != ExitCode.SUCCESS.number()) {
            throw failure("what is said above went wrong");
        }
    }

    private MachineError failure(String what) {
        return MachineError.failed("Machine \"" + machine.name() + "\": " + what + ". To go on from there, type: "
                + context.program() + " provision " + machine.name());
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
