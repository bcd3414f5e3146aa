package io.skep.cli.machine.host;

import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.cloud.CloudFlags;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.drivers.Driver;
import io.skep.drivers.generic.GenericDriver;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Maps the {@code generic} driver, which adopts an existing host that is reachable over SSH. */
record GenericMapping(MachineContext context) implements DriverMapping {
    private static final Driver DRIVER = new GenericDriver();
    private static final CloudFlags FLAGS = new CloudFlags("generic", """
            engine-port | NUMBER | GENERIC_ENGINE_PORT | 2376 | EnginePort | | Docker engine port
            ip-address  | TEXT   | GENERIC_IP_ADDRESS  |      | IPAddress  | | IP Address of machine
            ssh-user    | TEXT   | GENERIC_SSH_USER    | root | SSHUser    | | SSH user
            ssh-key     | TEXT   | GENERIC_SSH_KEY     |      | SSHKey     | | SSH private key path (if not provided, default SSH key will be used)
            ssh-port    | NUMBER | GENERIC_SSH_PORT    | 22   | SSHPort    | | SSH port
            """);

    @Override
    public List<MachineFlag> flags() {
        return FLAGS.all();
    }

    @Override
    public void configure(MachineConfig machine, ParsedArguments arguments) {
        if (arguments.text("generic-ip-address").isEmpty()) {
            throw CloudFlags.invalid("generic driver requires the --generic-ip-address option");
        }
        FLAGS.store(machine, arguments);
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
        if (!context.environment().getOrDefault("SSH_AUTH_SOCK", "").isEmpty()) {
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
        context.store().importKey(Path.of(key), target);
        if (Files.exists(Path.of(key + ".pub"))) {
            context.store().importKey(Path.of(key + ".pub"), Path.of(target + ".pub"));
        }
        return target;
    }
}
