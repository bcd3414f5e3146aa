package io.skep.cli.machine.command;

import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.host.MachineContext.TlsFile;
import io.skep.cli.machine.host.engine.InstallUrlOption;
import io.skep.cli.machine.invocation.MachineInvocation;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Builds the {@code HostOptions} block of a new machine's {@code config.json}, with Docker Machine's field names and
 * field order.
 */
final class HostOptions {
    private static final String INSTALL_URL_FLAG = "engine-install-url";
    private static final String STORAGE_DRIVER_FLAG = "engine-storage-driver";
    private static final String OVERLAY = "overlay";

    private HostOptions() {}

    static Map<String, @Nullable Object> of(MachineInvocation invocation, String name) {
        Map<String, @Nullable Object> options = new LinkedHashMap<>();
        options.put("Driver", "");
        options.put("Memory", 0);
        options.put("Disk", 0);
        options.put("EngineOptions", engineOptions(invocation.arguments()));
        options.put("SwarmOptions", swarmOptions(invocation.arguments()));
        options.put("AuthOptions", authOptions(invocation, name));
        return options;
    }

    private static Map<String, @Nullable Object> engineOptions(ParsedArguments arguments) {
        Map<String, @Nullable Object> engine = new LinkedHashMap<>();
        engine.put("ArbitraryFlags", arguments.list("engine-opt"));
        engine.put("Dns", null);
        engine.put("GraphDir", "");
        engine.put("Env", arguments.list("engine-env"));
        engine.put("Ipv6", false);
        engine.put("InsecureRegistry", arguments.list("engine-insecure-registry"));
        engine.put("Labels", arguments.list("engine-label"));
        engine.put("LogLevel", "");
        engine.put("StorageDriver", storageDriver(arguments));
        engine.put("SelinuxEnabled", false);
        engine.put("TlsVerify", true);
        engine.put("RegistryMirror", arguments.list("engine-registry-mirror"));
        engine.put("InstallURL", arguments.text("engine-install-url"));
        return engine;
    }

    private static Map<String, @Nullable Object> swarmOptions(ParsedArguments arguments) {
        Map<String, @Nullable Object> swarm = new LinkedHashMap<>();
        swarm.put("IsSwarm", arguments.bool("swarm") || arguments.bool("swarm-master"));
        swarm.put("Address", arguments.text("swarm-addr"));
        swarm.put("Discovery", arguments.text("swarm-discovery"));
        swarm.put("Agent", arguments.bool("swarm"));
        swarm.put("Master", arguments.bool("swarm-master"));
        swarm.put("Host", arguments.text("swarm-host"));
        swarm.put("Image", arguments.text("swarm-image"));
        swarm.put("Strategy", arguments.text("swarm-strategy"));
        swarm.put("Heartbeat", 0);
        swarm.put("Overcommit", 0);
        swarm.put("ArbitraryFlags", arguments.list("swarm-opt"));
        swarm.put("ArbitraryJoinFlags", arguments.list("swarm-join-opt"));
        swarm.put("Env", null);
        swarm.put("IsExperimental", arguments.bool("swarm-experimental"));
        return swarm;
    }

    private static Map<String, @Nullable Object> authOptions(MachineInvocation invocation, String name) {
        Path directory = invocation.store().directory(name);
        Map<String, @Nullable Object> auth = new LinkedHashMap<>();
        auth.put("CertDir", invocation.store().certificateDirectory().toString());
        auth.put("CaCertPath", invocation.path(TlsFile.CA).toString());
        auth.put("CaPrivateKeyPath", invocation.path(TlsFile.CA_KEY).toString());
        auth.put("CaCertRemotePath", "");
        auth.put("ServerCertPath", directory.resolve("server.pem").toString());
        auth.put("ServerKeyPath", directory.resolve("server-key.pem").toString());
        auth.put("ClientKeyPath", invocation.path(TlsFile.CLIENT_KEY).toString());
        auth.put("ServerCertRemotePath", "");
        auth.put("ServerKeyRemotePath", "");
        auth.put("ClientCertPath", invocation.path(TlsFile.CLIENT).toString());
        auth.put("ServerCertSANs", invocation.arguments().list("tls-san"));
        auth.put("StorePath", directory.toString());
        return auth;
    }

    /**
     * Returns the requested storage driver, with {@code overlay} replaced by {@code overlay2}. Docker Engine 24.0 and
     * later does not start with {@code overlay}.
     */
    private static String storageDriver(ParsedArguments arguments) {
        String requested = arguments.text(STORAGE_DRIVER_FLAG);
        return requested.equals(OVERLAY) ? "overlay2" : requested;
    }

    /** Prints a warning for each flag value that skep replaces or ignores. */
    static void warnOfObsoleteValues(MachineInvocation invocation) {
        PrintWriter err = invocation.err();
        if (invocation.arguments().text(STORAGE_DRIVER_FLAG).equals(OVERLAY)) {
            err.println("WARNING: Docker Engine 24.0 removed the overlay storage driver. This machine uses overlay2.");
        }
        if (invocation.arguments().isSet(INSTALL_URL_FLAG)
                && invocation.arguments().text(INSTALL_URL_FLAG).equals(InstallUrlOption.DEFAULT_URL)) {
            err.println("WARNING: skep does not run the default --engine-install-url script."
                    + " It installs Docker Engine from the distribution's packages.");
        }
    }
}
