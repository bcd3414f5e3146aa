package io.skep.cli.machine.host;

import io.skep.cli.machine.host.engine.DesiredEngine;
import io.skep.cli.machine.host.engine.EngineFlags;
import io.skep.cli.machine.host.engine.InstallUrlOption;
import io.skep.cli.machine.store.GoJson;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.plans.text.value.HclLiterals;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Generates the topology for one machine: its host, its engine and the store's certificate authority.
 *
 * @param machine the machine to describe
 * @param access the machine's connection details
 * @param caFiles the paths of the store's CA certificate and CA key, in that order
 * @param directory the machine's directory, which holds its SSH key and host keys
 * @param renewalToken a token that causes a new engine certificate to be issued whenever it changes; initially empty
 * @param desiredEngine the engine version that the machine was upgraded to; if that version is empty, an installed
 *     engine is kept, and otherwise the packaged version is installed
 */
public record MachineTopology(
        MachineConfig machine,
        MachineAccess access,
        List<Path> caFiles,
        Path directory,
        String renewalToken,
        DesiredEngine desiredEngine) {

    /** The name of the host resource in the topology, which is the same for every machine. */
    static final String HOST_NAME = "machine";

    /** Returns the topology as JSON, which skep accepts as an alternative to HCL. */
    public String toJson() {
        Map<String, @Nullable Object> topology = new LinkedHashMap<>();
        topology.put("skep", Map.of("name", "machine-" + machine.name().replace('.', '-')));
        topology.put("tls", tlsBlock());
        topology.put("host", Map.of(HOST_NAME, hostBlock()));
        return GoJson.pretty(topology) + "\n";
    }

    private Map<String, @Nullable Object> tlsBlock() {
        Map<String, @Nullable Object> ca = new LinkedHashMap<>();
        ca.put("certificate", "${file(" + HclLiterals.string(caFiles.getFirst().toString()) + ")}");
        ca.put("key", "${sensitive(file(" + HclLiterals.string(caFiles.getLast().toString()) + "))}");
        Map<String, @Nullable Object> tls = new LinkedHashMap<>();
        tls.put("clients", List.of());
        tls.put("ca", ca);
        if (!renewalToken.isEmpty()) {
            tls.put("rotate", Map.of("servers", renewalToken));
        }
        return tls;
    }

    private Map<String, @Nullable Object> hostBlock() {
        Map<String, @Nullable Object> generic = new LinkedHashMap<>();
        generic.put("address", HclLiterals.template(access.address()));
        generic.put("user", HclLiterals.template(access.user()));
        generic.put("port", access.port());
        if (!access.key().isEmpty()) {
            generic.put("key", HclLiterals.template(access.key()));
        }
        generic.put(
                "known_hosts",
                HclLiterals.template(directory.resolve("known_hosts").toString()));
        Map<String, @Nullable Object> host = new LinkedHashMap<>();
        host.put("name", HclLiterals.template(machine.name()));
        // The host already exists at this point, so the generic driver adopts it, whichever driver created it.
        host.put("driver", Map.of("generic", generic));
        host.put("engine", engineBlock());
        Map<String, @Nullable Object> legacy = LegacySwarmOptions.toTopologyBlock(machine, access);
        if (!legacy.isEmpty()) {
            host.put("legacy_swarm", escapeAll(legacy));
        }
        return host;
    }

    private Map<String, @Nullable Object> engineBlock() {
        Map<String, @Nullable Object> engine = new LinkedHashMap<>();
        putIfNotEmpty(engine, "version", desiredEngine.version());
        putIfNotEmpty(
                engine,
                "source",
                desiredEngine.version().isEmpty()
                                && InstallUrlOption.of(machine).isNone()
                        ? "none"
                        : desiredEngine.source());
        if (machine.hasLineage() && machine.driverName().equals(VirtualBoxMapping.NAME)) {
            // Let scripts run docker over ssh without sudo, as they could on boot2docker.
            putIfNotEmpty(engine, "users", List.of(access.user()));
        }
        List<String> flags = machine.list("HostOptions", "EngineOptions", "ArbitraryFlags");
        EngineFlags.dataRoot(flags).ifPresent(root -> putIfNotEmpty(engine, "data_root", root));
        EngineFlags.toEngineAttributes(flags).forEach((name, value) -> engine.put(name, escapeAll(value)));
        putIfNotEmpty(engine, "storage_driver", machine.text("HostOptions", "EngineOptions", "StorageDriver"));
        putIfNotEmpty(engine, "labels", toMap(labels(flags)));
        putIfNotEmpty(engine, "environment", toMap(machine.list("HostOptions", "EngineOptions", "Env")));
        append(engine, "registry_mirrors", machine.list("HostOptions", "EngineOptions", "RegistryMirror"));
        append(engine, "insecure_registries", machine.list("HostOptions", "EngineOptions", "InsecureRegistry"));
        Map<String, @Nullable Object> tls = new LinkedHashMap<>();
        tls.put("listen", "0.0.0.0:" + access.enginePort());
        putIfNotEmpty(tls, "sans", machine.list("HostOptions", "AuthOptions", "ServerCertSANs"));
        if (machine.bool("HostOptions", "SwarmOptions", "Master")) {
            tls.put("peer", true);
        }
        engine.put("tls", tls);
        return engine;
    }

    /** Returns the engine's labels. Like Docker Machine, adds a {@code provider} label with the driver's name. */
    private List<String> labels(List<String> flags) {
        List<String> labels = machine.list("HostOptions", "EngineOptions", "Labels");
        labels.addAll(EngineFlags.labels(flags));
        labels.add("provider=" + machine.driverName());
        return labels;
    }

    private static Map<String, String> toMap(List<String> assignments) {
        return assignments.stream()
                .map(text -> text.split("=", 2))
                .collect(Collectors.toMap(
                        pair -> pair[0],
                        pair -> pair.length == 2 ? pair[1] : "",
                        (_, last) -> last,
                        LinkedHashMap::new));
    }

    private static void putIfNotEmpty(Map<String, @Nullable Object> map, String name, Object value) {
        boolean empty = value.equals("") || value.equals(List.of()) || value.equals(Map.of());
        if (!empty) {
            map.put(name, escapeAll(value));
        }
    }

    /** Appends values to a list, after those that {@code --engine-opt} set for the same attribute. */
    private static void append(Map<String, @Nullable Object> map, String name, List<String> values) {
        List<Object> merged = new ArrayList<>();
        if (map.get(name) instanceof List<?> existing) {
            merged.addAll(existing);
        }
        values.forEach(value -> merged.add(HclLiterals.template(value)));
        if (!merged.isEmpty()) {
            map.put(name, merged);
        }
    }

    private static @Nullable Object escapeAll(@Nullable Object value) {
        return switch (value) {
            case String text -> HclLiterals.template(text);
            case List<?> list -> list.stream().map(MachineTopology::escapeAll).toList();
            case Map<?, ?> map -> {
                Map<String, @Nullable Object> escaped = new LinkedHashMap<>();
                map.forEach(
                        (name, element) -> escaped.put(HclLiterals.template(String.valueOf(name)), escapeAll(element)));
                yield escaped;
            }
            case null, default -> value;
        };
    }
}
