package io.skep.cli.machine.host;

import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.cli.machine.store.MachineError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The driver {@code generic}: a machine that is there and lets somebody in over SSH. */
final class GenericHost implements HostDriver {
    private static final int SSH = 22;
    private static final Duration REBOOT = Duration.ofMinutes(3);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    @Override
    public String name() {
        return "generic";
    }

    @Override
    public List<MachineFlag> flags() {
        return List.of(
                MachineFlag.number("generic-engine-port", MachineAccess.ENGINE, "Docker engine port")
                        .orVariable("GENERIC_ENGINE_PORT"),
                MachineFlag.text("generic-ip-address", "", "IP Address of machine").orVariable("GENERIC_IP_ADDRESS"),
                MachineFlag.text("generic-ssh-user", "root", "SSH user").orVariable("GENERIC_SSH_USER"),
                MachineFlag.text("generic-ssh-key", "", "SSH private key path (if not provided, default SSH key will be used)")
                        .orVariable("GENERIC_SSH_KEY"),
                MachineFlag.number("generic-ssh-port", SSH, "SSH port").orVariable("GENERIC_SSH_PORT"));
    }

    @Override
    public Map<String, @Nullable Object> fields(ParsedArguments typed) {
        if (typed.text("generic-ip-address").isEmpty()) {
            throw MachineError.failed(
                    "Error setting machine configuration from flags provided: generic driver requires the"
                            + " --generic-ip-address option");
        }
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("IPAddress", typed.text("generic-ip-address"));
        fields.put("SSHUser", typed.text("generic-ssh-user"));
        fields.put("SSHPort", typed.number("generic-ssh-port"));
        fields.put("EnginePort", typed.number("generic-engine-port"));
        fields.put("SSHKey", typed.text("generic-ssh-key"));
        return fields;
    }

    @Override
    public void check(MachineConfig machine) {
        String key = machine.text("Driver", "SSHKey");
        if (!key.isEmpty() && !Files.exists(Path.of(key))) {
            throw MachineError.notCreated(
                    "Error with pre-create check: \"SSH key does not exist: \\\"" + key + "\\\"\"");
        }
    }

    @Override
    public void create(MachineInvocation call, MachineConfig machine) throws InterruptedException {
        String key = machine.text("Driver", "SSHKey");
        if (key.isEmpty()) {
            call.out()
                    .println("(" + machine.name()
                            + ") No SSH key specified. Assuming an existing key at the default location.");
            usualKey(call).ifPresent(usual -> {
                machine.put(usual.toString(), "Driver", "SSHKeyPath");
                call.store().save(machine);
            });
        } else {
            call.out().println("(" + machine.name() + ") Importing SSH key...");
            String name = String.valueOf(Path.of(key).getFileName());
            // The docker client's files come to lie there too, and would take the place of a login key that is called
            // key.pem.
            boolean taken = List.of("ca.pem", "cert.pem", "key.pem").contains(name);
            Path copy = call.store().folder(machine.name()).resolve(taken ? "ssh-" + name : name);
            copy(call, Path.of(key), copy);
            if (Files.exists(Path.of(key + ".pub"))) {
                copy(call, Path.of(key + ".pub"), Path.of(copy + ".pub"));
            }
            machine.put(copy.toString(), "Driver", "SSHKeyPath");
            call.store().save(machine);
        }
        new MachineProvisioner(call, machine).begin();
    }

    /** The first that ssh would try, where there is no agent to ask. */
    private static Optional<Path> usualKey(MachineInvocation call) {
        if (!call.around().environment().getOrDefault("SSH_AUTH_SOCK", "").isEmpty()) {
            return Optional.empty();
        }
        return Stream.of("id_rsa", "id_ecdsa", "id_ed25519")
                .map(call.home().resolve(".ssh")::resolve)
                .filter(Files::exists)
                .findFirst();
    }

    private static void copy(MachineInvocation call, Path from, Path to) {
        try {
            call.store().write(to, Files.readString(from));
        } catch (IOException failed) {
            throw new UncheckedIOException("unable to copy ssh key " + from, failed);
        }
    }

    @Override
    public boolean reached() {
        return true;
    }

    @Override
    public MachineAccess access(MachineConfig machine) {
        int engine = machine.number("Driver", "EnginePort");
        return new MachineAccess(
                address(machine),
                machine.number("Driver", "SSHPort"),
                machine.text("Driver", "SSHUser"),
                machine.text("Driver", "SSHKeyPath"),
                engine == 0 ? MachineAccess.ENGINE : engine);
    }

    @Override
    public MachineState state(MachineConfig machine) {
        return OpenPort.answers(address(machine), machine.number("Driver", "SSHPort"))
                ? MachineState.RUNNING
                : MachineState.STOPPED;
    }

    @Override
    public String url(MachineConfig machine) {
        if (state(machine) != MachineState.RUNNING) {
            throw MachineError.failed("Host is not running");
        }
        String address = address(machine);
        return "tcp://" + (address.contains(":") ? "[" + address + "]" : address) + ":"
                + access(machine).engine();
    }

    @Override
    public String address(MachineConfig machine) {
        return machine.text("Driver", "IPAddress");
    }

    @Override
    public void start(MachineConfig machine) {
        throw MachineError.failed("generic driver does not support start");
    }

    @Override
    public void stop(MachineConfig machine) {
        throw MachineError.failed("generic driver does not support stop");
    }

    @Override
    public void kill(MachineConfig machine) {
        throw MachineError.failed("generic driver does not support kill");
    }

    @Override
    public void restart(MachineInvocation call, MachineConfig machine) throws InterruptedException {
        new MachineProvisioner(call, machine).reboot();
        // It answers for a moment before it goes down.
        long end = System.nanoTime() + REBOOT.toNanos();
        Thread.sleep(PAUSE.multipliedBy(3));
        while (System.nanoTime() < end) {
            if (state(machine) == MachineState.RUNNING && engineAnswers(call, machine)) {
                return;
            }
            Thread.sleep(PAUSE);
        }
        throw MachineError.failed(
                "Machine \"" + machine.name() + "\" did not come back within " + REBOOT.toMinutes() + " minutes.");
    }

    private static boolean engineAnswers(MachineInvocation call, MachineConfig machine) {
        try {
            call.drivers().checkedUrl(machine, false);
            return true;
        } catch (MachineError notYet) {
            return false;
        }
    }

    /** The machine was there before, and stays. */
    @Override
    public void remove(MachineInvocation call, MachineConfig machine) {}
}
