package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.host.DriverMapping;
import io.skep.cli.machine.host.InstallUrlOption;
import io.skep.cli.machine.host.LegacySwarmOptions;
import io.skep.cli.machine.host.MachineLifecycle;
import io.skep.cli.machine.host.MachineProvisioner;
import io.skep.cli.machine.host.StoreCertificates;
import io.skep.cli.machine.store.MachineConfig;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The {@code create} command, which creates a machine or adopts an existing host, and installs Docker Engine on it. */
public final class MachineCreateCommand implements MachineCommand {
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9\\-.]*");
    private static final Pattern DISCOVERY = Pattern.compile("[^:]*://.*");

    private static final List<MachineFlag> FLAGS = List.of(
            MachineFlag.text("driver", "virtualbox", "Driver to create machine with.")
                    .orLetter("d")
                    .orVariable("MACHINE_DRIVER"),
            MachineFlag.text(
                            "engine-install-url",
                            InstallUrlOption.USUAL,
                            "Custom URL to use for engine installation, or none; the default installs the distribution's packages")
                    .orVariable("MACHINE_DOCKER_INSTALL_URL"),
            MachineFlag.list(
                    "engine-opt", "Specify arbitrary flags to include with the created engine in the form flag=value"),
            MachineFlag.list("engine-insecure-registry", "Specify insecure registries to allow with the created engine"),
            MachineFlag.list("engine-registry-mirror", "Specify registry mirrors to use")
                    .orVariable("ENGINE_REGISTRY_MIRROR"),
            MachineFlag.list("engine-label", "Specify labels for the created engine"),
            MachineFlag.text("engine-storage-driver", "", "Specify a storage driver to use with the engine"),
            MachineFlag.list("engine-env", "Specify environment variables to set in the engine"),
            MachineFlag.truth("swarm", "Configure Machine to join a Swarm cluster"),
            MachineFlag.text("swarm-image", "swarm:latest", "Specify Docker image to use for Swarm")
                    .orVariable("MACHINE_SWARM_IMAGE"),
            MachineFlag.truth("swarm-master", "Configure Machine to be a Swarm master"),
            MachineFlag.text("swarm-discovery", "", "Discovery service to use with Swarm"),
            MachineFlag.text("swarm-strategy", "spread", "Define a default scheduling strategy for Swarm"),
            MachineFlag.list("swarm-opt", "Define arbitrary flags for Swarm master"),
            MachineFlag.list("swarm-join-opt", "Define arbitrary flags for Swarm join"),
            MachineFlag.text("swarm-host", "tcp://0.0.0.0:3376", "ip/socket to listen on for Swarm master"),
            MachineFlag.text("swarm-addr", "", "addr to advertise for Swarm (default: detect and use the machine IP)"),
            MachineFlag.truth("swarm-experimental", "Enable Swarm experimental features"),
            MachineFlag.list("tls-san", "Support extra SANs for TLS certs"));

    @Override
    public String name() {
        return "create";
    }

    @Override
    public String usage() {
        return "Create a machine";
    }

    @Override
    public String description() {
        return "Run '%s create --driver name --help' to include the create flags for that driver in the help text.";
    }

    @Override
    public List<MachineFlag> flags() {
        return FLAGS;
    }

    /**
     * Returns the driver that the unparsed arguments select. The driver's own flags can be parsed only once the driver
     * is known.
     */
    public DriverMapping driverOf(MachineInvocation call) {
        List<String> words = call.typed().words();
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            if (List.of("-d", "-driver", "--driver").contains(word) && i + 1 < words.size()) {
                return call.drivers().named(words.get(i + 1));
            }
            if (word.matches("(-d|--?driver)=.*")) {
                return call.drivers().named(word.substring(word.indexOf('=') + 1));
            }
        }
        return call.drivers()
                .named(FLAGS.getFirst()
                        .given(call.around().environment())
                        .orElse(FLAGS.getFirst().preset()));
    }

    @Override
    public void run(MachineInvocation call) throws InterruptedException {
        ParsedArguments typed = call.typed();
        String name = name(call);
        MachineConfig machine;
        boolean hasSsh;
        try (DriverMapping mapping = call.drivers().named(typed.text("driver"))) {
            machine = machine(call, name, mapping);
            hasSsh = mapping.hasSsh();
            createHost(call, mapping, machine);
        }
        if (hasSsh) {
            provision(call, machine);
        }
        call.out()
                .println(
                        "To see how to connect your Docker Client to the Docker Engine running on this virtual machine, run: "
                                + call.program() + " env " + name);
    }

    private static void createHost(MachineInvocation call, DriverMapping mapping, MachineConfig machine) throws InterruptedException {
        LegacyCreateOptions.warn(call);
        new StoreCertificates(call).prepare();
        call.out().println("Running pre-create checks...");
        call.out().flush();
        if (mapping.hasSsh()) {
            LegacySwarmOptions.check(machine);
        }
        MachineLifecycle lifecycle = new MachineLifecycle(call, mapping, machine);
        lifecycle.check();
        call.store().save(machine);
        call.out().println("Creating machine...");
        call.out().flush();
        mapping.importFiles(machine);
        lifecycle.create();
    }

    private static void provision(MachineInvocation call, MachineConfig machine) throws InterruptedException {
        call.out().println("Waiting for SSH to be available...");
        call.out().flush();
        new StoreCertificates(call).copyTo(machine);
        new MachineProvisioner(call, machine).apply();
        call.out().println("Checking connection to Docker...");
        call.drivers().checkedUrl(machine, false);
        call.out().println("Docker is up and running!");
    }

    private static String name(MachineInvocation call) {
        List<String> words = call.typed().words();
        if (words.size() > 1) {
            throw MachineError.failed("Invalid command line. Found extra arguments "
                    + words.subList(1, words.size()).toString().replace(",", ""));
        }
        if (words.isEmpty() || words.getFirst().isEmpty()) {
            call.help();
            throw MachineError.failed("Error: No machine name specified");
        }
        String name = words.getFirst();
        if (!NAME.matcher(name).matches()) {
            throw MachineError.failed(
                    "Error creating machine: Invalid hostname specified. Allowed hostname chars are: 0-9a-zA-Z . -");
        }
        String discovery = call.typed().text("swarm-discovery");
        if (!discovery.isEmpty() && !DISCOVERY.matcher(discovery).matches()) {
            throw MachineError.failed(
                    "Error parsing swarm discovery: Swarm Discovery URL was in the wrong format: " + discovery);
        }
        if (call.store().exists(name)) {
            throw MachineError.failed("Docker machine \"" + name + "\" already exists");
        }
        return name;
    }

    /** Returns the config that is stored for a new machine before its host is created. */
    static MachineConfig machine(MachineInvocation call, String name, DriverMapping mapping) {
        ParsedArguments typed = call.typed();
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("IPAddress", "");
        fields.put("MachineName", name);
        fields.put("SSHUser", "");
        fields.put("SSHPort", 0);
        fields.put("SSHKeyPath", "");
        fields.put("StorePath", call.store().root().toString());
        fields.put("SwarmMaster", typed.truth("swarm-master"));
        fields.put("SwarmHost", typed.truth("swarm-master") ? typed.text("swarm-host") : "");
        fields.put("SwarmDiscovery", typed.truth("swarm-master") ? typed.text("swarm-discovery") : "");
        MachineConfig machine = MachineConfig.of(name, typed.text("driver"), fields, HostOptions.of(call, name));
        mapping.configure(machine, typed);
        return machine;
    }
}
