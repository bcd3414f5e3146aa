package io.skep.cli.machine.host;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.drivers.Driver;
import io.skep.drivers.generic.GenericDriver;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Maps the {@code generic} driver, which adopts an existing host that is reachable over SSH. */
record GenericMapping(MachineContext context) implements DriverMapping {
    private static final int DEFAULT_SSH_PORT = 22;
    private static final Driver DRIVER = new GenericDriver();

    @Override
    public List<MachineFlag> flags() {
        return List.of(
                MachineFlag.number("generic-engine-port", MachineAccess.DEFAULT_ENGINE_PORT, "Docker engine port")
                        .withEnvVar("GENERIC_ENGINE_PORT"),
                MachineFlag.text("generic-ip-address", "", "IP Address of machine")
                        .withEnvVar("GENERIC_IP_ADDRESS"),
                MachineFlag.text("generic-ssh-user", "root", "SSH user").withEnvVar("GENERIC_SSH_USER"),
                MachineFlag.text(
                                "generic-ssh-key",
                                "",
                                "SSH private key path (if not provided, default SSH key will be used)")
                        .withEnvVar("GENERIC_SSH_KEY"),
                MachineFlag.number("generic-ssh-port", DEFAULT_SSH_PORT, "SSH port")
                        .withEnvVar("GENERIC_SSH_PORT"));
    }

    @Override
    public void configure(MachineConfig machine, ParsedArguments arguments) {
        if (arguments.text("generic-ip-address").isEmpty()) {
            throw MachineError.failed(
                    "Error setting machine configuration from flags provided: generic driver requires the"
                            + " --generic-ip-address option");
        }
        machine.put(arguments.text("generic-ip-address"), DRIVER_BLOCK, "IPAddress");
        machine.put(arguments.text("generic-ssh-user"), DRIVER_BLOCK, "SSHUser");
        machine.put(arguments.number("generic-ssh-port"), DRIVER_BLOCK, "SSHPort");
        machine.put(arguments.number("generic-engine-port"), DRIVER_BLOCK, "EnginePort");
        machine.put(arguments.text("generic-ssh-key"), DRIVER_BLOCK, "SSHKey");
    }

    @Override
    public Driver driver(MachineConfig machine) {
        return DRIVER;
    }

    @Override
    public Entries settings(MachineConfig machine) {
        return Entries.of(Map.of(
                "address", Values.text(machine.text(DRIVER_BLOCK, "IPAddress")),
                "port", Values.number(machine.number(DRIVER_BLOCK, "SSHPort")),
                "user", Values.text(machine.text(DRIVER_BLOCK, "SSHUser"))));
    }

    @Override
    public List<String> preCreateProblems(MachineConfig machine) {
        String key = machine.text(DRIVER_BLOCK, "SSHKey");
        return key.isEmpty() || Files.exists(Path.of(key))
                ? List.of()
                : List.of("SSH key does not exist: \\\"" + key + "\\\"");
    }

    @Override
    public void importFiles(MachineConfig machine) {
        String key = machine.text(DRIVER_BLOCK, "SSHKey");
        context.out()
                .println("(" + machine.name() + ") "
                        + (key.isEmpty()
                                ? "No SSH key specified. Assuming an existing key at the default location."
                                : "Importing SSH key..."));
        Optional<Path> keyPath = key.isEmpty() ? defaultKey() : Optional.of(importKey(machine, key));
        keyPath.ifPresent(path -> {
            machine.put(path.toString(), DRIVER_BLOCK, "SSHKeyPath");
            context.store().save(machine);
        });
    }

    /** Returns the first identity file that ssh would try, or empty if an SSH agent is available. */
    private Optional<Path> defaultKey() {
        if (!context.commandContext()
                .environment()
                .getOrDefault("SSH_AUTH_SOCK", "")
                .isEmpty()) {
            return Optional.empty();
        }
        return Stream.of("id_rsa", "id_ecdsa", "id_ed25519")
                .map(context.home().resolve(".ssh")::resolve)
                .filter(Files::exists)
                .findFirst();
    }

    private Path importKey(MachineConfig machine, String key) {
        String name = String.valueOf(Path.of(key).getFileName());
        // The docker client's TLS files go into the same directory and would overwrite a key of the same name.
        boolean isReservedName = List.of("ca.pem", "cert.pem", "key.pem").contains(name);
        Path target = context.store().directory(machine.name()).resolve(isReservedName ? "ssh-" + name : name);
        copy(Path.of(key), target);
        if (Files.exists(Path.of(key + ".pub"))) {
            copy(Path.of(key + ".pub"), Path.of(target + ".pub"));
        }
        return target;
    }

    private void copy(Path from, Path to) {
        try {
            context.store().write(to, Files.readString(from));
        } catch (IOException e) {
            throw new UncheckedIOException("unable to copy ssh key " + from, e);
        }
    }
}
