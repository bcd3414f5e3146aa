package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.host.StoreCertificates;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Builds the {@code HostOptions} block of a new machine's {@code config.json}, with Docker Machine's field names and
 * field order.
 */
final class HostOptions {
    private HostOptions() {}

    static Map<String, @Nullable Object> of(MachineInvocation call, String name) {
        Map<String, @Nullable Object> options = new LinkedHashMap<>();
        options.put("Driver", "");
        options.put("Memory", 0);
        options.put("Disk", 0);
        options.put("EngineOptions", engine(call.typed()));
        options.put("SwarmOptions", swarm(call.typed()));
        options.put("AuthOptions", certificates(call, name));
        return options;
    }

    private static Map<String, @Nullable Object> engine(ParsedArguments typed) {
        Map<String, @Nullable Object> engine = new LinkedHashMap<>();
        engine.put("ArbitraryFlags", typed.list("engine-opt"));
        engine.put("Dns", null);
        engine.put("GraphDir", "");
        engine.put("Env", typed.list("engine-env"));
        engine.put("Ipv6", false);
        engine.put("InsecureRegistry", typed.list("engine-insecure-registry"));
        engine.put("Labels", typed.list("engine-label"));
        engine.put("LogLevel", "");
        engine.put("StorageDriver", LegacyCreateOptions.storageDriver(typed));
        engine.put("SelinuxEnabled", false);
        engine.put("TlsVerify", true);
        engine.put("RegistryMirror", typed.list("engine-registry-mirror"));
        engine.put("InstallURL", typed.text("engine-install-url"));
        return engine;
    }

    private static Map<String, @Nullable Object> swarm(ParsedArguments typed) {
        Map<String, @Nullable Object> swarm = new LinkedHashMap<>();
        swarm.put("IsSwarm", typed.truth("swarm") || typed.truth("swarm-master"));
        swarm.put("Address", typed.text("swarm-addr"));
        swarm.put("Discovery", typed.text("swarm-discovery"));
        swarm.put("Agent", typed.truth("swarm"));
        swarm.put("Master", typed.truth("swarm-master"));
        swarm.put("Host", typed.text("swarm-host"));
        swarm.put("Image", typed.text("swarm-image"));
        swarm.put("Strategy", typed.text("swarm-strategy"));
        swarm.put("Heartbeat", 0);
        swarm.put("Overcommit", 0);
        swarm.put("ArbitraryFlags", typed.list("swarm-opt"));
        swarm.put("ArbitraryJoinFlags", typed.list("swarm-join-opt"));
        swarm.put("Env", null);
        swarm.put("IsExperimental", typed.truth("swarm-experimental"));
        return swarm;
    }

    private static Map<String, @Nullable Object> certificates(MachineInvocation call, String name) {
        List<Path> files = new StoreCertificates(call).files();
        Path folder = call.store().folder(name);
        Map<String, @Nullable Object> certificates = new LinkedHashMap<>();
        certificates.put("CertDir", call.store().certificates().toString());
        certificates.put("CaCertPath", files.get(0).toString());
        certificates.put("CaPrivateKeyPath", files.get(1).toString());
        certificates.put("CaCertRemotePath", "");
        certificates.put("ServerCertPath", folder.resolve("server.pem").toString());
        certificates.put("ServerKeyPath", folder.resolve("server-key.pem").toString());
        certificates.put("ClientKeyPath", files.get(3).toString());
        certificates.put("ServerCertRemotePath", "");
        certificates.put("ServerKeyRemotePath", "");
        certificates.put("ClientCertPath", files.get(2).toString());
        certificates.put("ServerCertSANs", call.typed().list("tls-san"));
        certificates.put("StorePath", folder.toString());
        return certificates;
    }
}
