package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.host.DriverMapping;
import io.skep.cli.machine.host.LegacySwarmOptions;
import io.skep.cli.machine.host.MachineLifecycle;
import io.skep.cli.machine.host.MachineProvisioner;
import io.skep.cli.machine.host.StoreCertificates;
import io.skep.cli.machine.host.engine.InstallUrlOption;
import io.skep.cli.machine.invocation.MachineInvocation;
import io.skep.cli.machine.store.MachineConfig;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The {@code create} command, which creates a machine or adopts an existing host, and installs Docker Engine on it. */
public final class MachineCreateCommand {
    private static final Pattern NAME_PATTERN = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9\\-.]*");
    private static final Pattern DISCOVERY_PATTERN = Pattern.compile("[^:]*://.*");

    static final List<MachineFlag> FLAGS = List.of(
            MachineFlag.text("driver", "virtualbox", "Driver to create machine with.")
                    .withShortName("d")
                    .withEnvVar("MACHINE_DRIVER"),
            MachineFlag.text(
                            "engine-install-url",
                            InstallUrlOption.DEFAULT_URL,
                            "Custom URL to use for engine installation, or none; the default installs the distribution's packages")
                    .withEnvVar("MACHINE_DOCKER_INSTALL_URL"),
            MachineFlag.list(
                    "engine-opt", "Specify arbitrary flags to include with the created engine in the form flag=value"),
            MachineFlag.list(
                    "engine-insecure-registry", "Specify insecure registries to allow with the created engine"),
            MachineFlag.list("engine-registry-mirror", "Specify registry mirrors to use")
                    .withEnvVar("ENGINE_REGISTRY_MIRROR"),
            MachineFlag.list("engine-label", "Specify labels for the created engine"),
            MachineFlag.text("engine-storage-driver", "", "Specify a storage driver to use with the engine"),
            MachineFlag.list("engine-env", "Specify environment variables to set in the engine"),
            MachineFlag.bool("swarm", "Configure Machine to join a Swarm cluster"),
            MachineFlag.text("swarm-image", "swarm:latest", "Specify Docker image to use for Swarm")
                    .withEnvVar("MACHINE_SWARM_IMAGE"),
            MachineFlag.bool("swarm-master", "Configure Machine to be a Swarm master"),
            MachineFlag.text("swarm-discovery", "", "Discovery service to use with Swarm"),
            MachineFlag.text("swarm-strategy", "spread", "Define a default scheduling strategy for Swarm"),
            MachineFlag.list("swarm-opt", "Define arbitrary flags for Swarm master"),
            MachineFlag.list("swarm-join-opt", "Define arbitrary flags for Swarm join"),
            MachineFlag.text("swarm-host", "tcp://0.0.0.0:3376", "ip/socket to listen on for Swarm master"),
            MachineFlag.text("swarm-addr", "", "addr to advertise for Swarm (default: detect and use the machine IP)"),
            MachineFlag.bool("swarm-experimental", "Enable Swarm experimental features"),
            MachineFlag.list("tls-san", "Support extra SANs for TLS certs"));

    private MachineCreateCommand() {}

    /**
     * Returns the driver that the unparsed arguments select. The driver's own flags can be parsed only once the driver
     * is known.
     */
    public static DriverMapping selectDriver(MachineInvocation invocation) {
        List<String> args = invocation.arguments().positional();
        for (int i = 0; i < args.size(); i++) {
            String arg = args.get(i);
            if (List.of("-d", "-driver", "--driver").contains(arg) && i + 1 < args.size()) {
                return invocation.drivers().mappingFor(args.get(i + 1));
            }
            if (arg.matches("(-d|--?driver)=.*")) {
                return invocation.drivers().mappingFor(arg.substring(arg.indexOf('=') + 1));
            }
        }
        return invocation
                .drivers()
                .mappingFor(FLAGS.getFirst()
                        .fromEnvironment(invocation.environment())
                        .orElse(FLAGS.getFirst().defaultValue()));
    }

    static void run(MachineInvocation invocation) throws InterruptedException {
        String name = validateMachineName(invocation);
        try {
            create(invocation, name);
        } catch (MachineError e) {
            throw invocation.store().exists(name)
                            && invocation.store().load(name).hasLineage()
                    ? withNextSteps(e, invocation.program(), name)
                    : e;
        }
    }

    /** Says that a failed creation may have left a host, which a cloud bills. */
    private static MachineError withNextSteps(MachineError failure, String program, String name) {
        String resume = "To resume, run: " + program + " provision " + name;
        return MachineError.failed(failure.getMessage()
                + (failure.getMessage().contains(resume) ? "" : "\n" + resume)
                + "\nThe host may already be running. To remove it, run: " + program + " rm " + name);
    }

    private static void create(MachineInvocation invocation, String name) throws InterruptedException {
        MachineConfig machine;
        boolean hasSsh;
        try (DriverMapping mapping =
                invocation.drivers().mappingFor(invocation.arguments().text("driver"))) {
            machine = newConfig(invocation, name, mapping);
            hasSsh = mapping.hasSsh();
            createHost(invocation, mapping, machine);
        }
        if (hasSsh) {
            provision(invocation, machine);
        }
        invocation
                .out()
                .println(
                        "To see how to connect your Docker Client to the Docker Engine running on this virtual machine, run: "
                                + invocation.program() + " env " + name);
    }

    private static void createHost(MachineInvocation invocation, DriverMapping mapping, MachineConfig machine)
            throws InterruptedException {
        HostOptions.warnOfObsoleteValues(invocation);
        new StoreCertificates(invocation).ensureExist();
        invocation.announce("Running pre-create checks...");
        if (mapping.hasSsh()) {
            LegacySwarmOptions.check(machine);
        }
        MachineLifecycle lifecycle = new MachineLifecycle(invocation, mapping, machine);
        lifecycle.runPreCreateCheck();
        invocation.store().save(machine);
        invocation.announce("Creating machine...");
        mapping.importFiles(machine);
        lifecycle.create();
    }

    private static void provision(MachineInvocation invocation, MachineConfig machine) throws InterruptedException {
        invocation.announce("Waiting for SSH to be available...");
        new StoreCertificates(invocation).copyTo(machine);
        new MachineProvisioner(invocation, machine).apply();
        invocation.out().println("Checking connection to Docker...");
        invocation.drivers().verifiedUrl(machine, false);
        invocation.out().println("Docker is up and running!");
    }

    private static String validateMachineName(MachineInvocation invocation) {
        List<String> args = invocation.arguments().positional();
        if (args.size() > 1) {
            throw MachineError.failed("Invalid command line. Found extra arguments "
                    + args.subList(1, args.size()).toString().replace(",", ""));
        }
        if (args.isEmpty() || args.getFirst().isEmpty()) {
            invocation.printHelp();
            throw MachineError.failed("Error: No machine name specified");
        }
        String name = args.getFirst();
        if (!NAME_PATTERN.matcher(name).matches()) {
            throw MachineError.failed(
                    "Error creating machine: Invalid hostname specified. Allowed hostname chars are: 0-9a-zA-Z . -");
        }
        String discovery = invocation.arguments().text("swarm-discovery");
        if (!discovery.isEmpty() && !DISCOVERY_PATTERN.matcher(discovery).matches()) {
            throw MachineError.failed(
                    "Error parsing swarm discovery: Swarm Discovery URL was in the wrong format: " + discovery);
        }
        if (invocation.store().exists(name)) {
            throw MachineError.failed("Docker machine \"" + name + "\" already exists");
        }
        return name;
    }

    /** Returns the config that is stored for a new machine before its host is created. */
    static MachineConfig newConfig(MachineInvocation invocation, String name, DriverMapping mapping) {
        ParsedArguments arguments = invocation.arguments();
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("IPAddress", "");
        fields.put("MachineName", name);
        fields.put("SSHUser", "");
        fields.put("SSHPort", 0);
        fields.put("SSHKeyPath", "");
        fields.put("StorePath", invocation.store().root().toString());
        fields.put("SwarmMaster", arguments.bool("swarm-master"));
        fields.put("SwarmHost", arguments.bool("swarm-master") ? arguments.text("swarm-host") : "");
        fields.put("SwarmDiscovery", arguments.bool("swarm-master") ? arguments.text("swarm-discovery") : "");
        MachineConfig machine =
                MachineConfig.of(name, arguments.text("driver"), fields, HostOptions.of(invocation, name));
        mapping.configure(machine, arguments);
        return machine;
    }
}
