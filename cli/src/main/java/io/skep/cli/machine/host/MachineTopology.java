package io.skep.cli.machine.host;

import io.skep.cli.machine.store.GoJson;
import io.skep.cli.machine.store.MachineConfig;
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
 * @param authority the paths of the store's CA certificate and CA key, in that order
 * @param folder the machine's directory, which holds its SSH key and host keys
 * @param renewal a token that causes a new engine certificate whenever it changes; initially empty
 * @param wanted the engine version that the machine was upgraded to; without one, the installed engine is kept or the
 *     packaged one is installed
 */
public record MachineTopology(
        MachineConfig machine, MachineAccess access, List<Path> authority, Path folder, String renewal, DesiredEngine wanted) {

    /** The name of the host resource in the topology, which is the same for every machine. */
    static final String HOST = "machine";

    /** Returns the topology as JSON, which skep accepts as an alternative to HCL. */
    public String text() {
        Map<String, @Nullable Object> topology = new LinkedHashMap<>();
        topology.put("skep", Map.of("name", "machine-" + machine.name().replace('.', '-')));
        topology.put("tls", tls());
        topology.put("host", Map.of(HOST, host()));
        return GoJson.document(topology) + "\n";
    }

    private Map<String, @Nullable Object> tls() {
        Map<String, @Nullable Object> own = new LinkedHashMap<>();
        own.put("certificate", "${file(" + quoted(authority.getFirst()) + ")}");
        own.put("key", "${sensitive(file(" + quoted(authority.getLast()) + "))}");
        Map<String, @Nullable Object> tls = new LinkedHashMap<>();
        tls.put("clients", List.of());
        tls.put("ca", own);
        if (!renewal.isEmpty()) {
            tls.put("rotate", Map.of("servers", renewal));
        }
        return tls;
    }

    private Map<String, @Nullable Object> host() {
        Map<String, @Nullable Object> way = new LinkedHashMap<>();
        way.put("address", plain(access.address()));
        way.put("user", plain(access.user()));
        way.put("port", access.port());
        if (!access.key().isEmpty()) {
            way.put("key", plain(access.key()));
        }
        way.put("known_hosts", plain(folder.resolve("known_hosts").toString()));
        Map<String, @Nullable Object> host = new LinkedHashMap<>();
        host.put("name", plain(machine.name()));
        // The host already exists at this point, so the generic driver adopts it, whichever driver created it.
        host.put("driver", Map.of("generic", way));
        host.put("engine", engine());
        Map<String, @Nullable Object> legacy = LegacySwarmOptions.block(machine, access);
        if (!legacy.isEmpty()) {
            host.put("legacy_swarm", plainly(legacy));
        }
        return host;
    }

    private Map<String, @Nullable Object> engine() {
        Map<String, @Nullable Object> engine = new LinkedHashMap<>();
        put(engine, "version", wanted.version());
        put(
                engine,
                "source",
                wanted.version().isEmpty() && InstallUrlOption.of(machine).none() ? "none" : wanted.source());
        if (machine.hasLineage() && machine.driverName().equals(VirtualBoxMapping.NAME)) {
            // As on boot2docker, scripts can run docker over ssh without sudo.
            put(engine, "users", List.of(access.user()));
        }
        List<String> flags = machine.list("HostOptions", "EngineOptions", "ArbitraryFlags");
        EngineFlags.dataRoot(flags).ifPresent(root -> put(engine, "data_root", root));
        EngineFlags.written(flags).forEach((name, value) -> engine.put(name, plainly(value)));
        put(engine, "storage_driver", machine.text("HostOptions", "EngineOptions", "StorageDriver"));
        put(engine, "labels", pairs(labels(flags)));
        put(engine, "environment", pairs(machine.list("HostOptions", "EngineOptions", "Env")));
        add(engine, "registry_mirrors", machine.list("HostOptions", "EngineOptions", "RegistryMirror"));
        add(engine, "insecure_registries", machine.list("HostOptions", "EngineOptions", "InsecureRegistry"));
        Map<String, @Nullable Object> tls = new LinkedHashMap<>();
        tls.put("listen", "0.0.0.0:" + access.engine());
        put(tls, "sans", machine.list("HostOptions", "AuthOptions", "ServerCertSANs"));
        if (machine.truth("HostOptions", "SwarmOptions", "Master")) {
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

    private static Map<String, String> pairs(List<String> texts) {
        return texts.stream()
                .map(text -> text.split("=", 2))
                .collect(Collectors.toMap(
                        pair -> pair[0],
                        pair -> pair.length == 2 ? pair[1] : "",
                        (_, last) -> last,
                        LinkedHashMap::new));
    }

    private static void put(Map<String, @Nullable Object> map, String name, Object value) {
        boolean empty = value.equals("") || value.equals(List.of()) || value.equals(Map.of());
        if (!empty) {
            map.put(name, plainly(value));
        }
    }

    /** Appends values to a list, after those that {@code --engine-opt} set for the same attribute. */
    private static void add(Map<String, @Nullable Object> map, String name, List<String> values) {
        List<Object> all = new ArrayList<>();
        if (map.get(name) instanceof List<?> before) {
            all.addAll(before);
        }
        values.forEach(each -> all.add(plain(each)));
        if (!all.isEmpty()) {
            map.put(name, all);
        }
    }

    private static @Nullable Object plainly(@Nullable Object value) {
        return switch (value) {
            case String text -> plain(text);
            case List<?> list -> list.stream().map(MachineTopology::plainly).toList();
            case Map<?, ?> map -> {
                Map<String, @Nullable Object> plain = new LinkedHashMap<>();
                map.forEach((name, each) -> plain.put(String.valueOf(name), plainly(each)));
                yield plain;
            }
            case null, default -> value;
        };
    }

    /** Escapes template sequences, so that no part of the string is evaluated as an expression. */
    private static String plain(String text) {
        return text.replace("${", "$${").replace("%{", "%%{");
    }

    private static String quoted(Path path) {
        return "\"" + plain(path.toString().replace("\\", "\\\\").replace("\"", "\\\"")) + "\"";
    }
}
