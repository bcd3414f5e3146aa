package io.skep.drivers.lab;

import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Values;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The properties of one container, parsed from the output of {@link LabCommands#inspect}. */
record LabHost(Map<String, String> properties) {

    private static final Pattern SIZE = Pattern.compile("size=(\\d+)");
    private static final Pattern CONTAINER_START = Pattern.compile("(?m)^(?=id=.*\\Rname=)");

    static LabHost parse(String lines) {
        return new LabHost(lines.lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (first, _) -> first)));
    }

    /** Parses the output for any number of containers. */
    static List<LabHost> parseAll(String lines) {
        return CONTAINER_START
                .splitAsStream(lines)
                .filter(block -> !block.isBlank())
                .map(LabHost::parse)
                .toList();
    }

    /** Returns the container's name, without the slash that the engine puts before it. */
    String name() {
        return property("name").replaceFirst("^/", "");
    }

    String id() {
        return property("id");
    }

    boolean matches(HostTag tag) {
        return new LabeledObject(id(), property("topology"), property("lineage"), property("resource"), "")
                .matches(tag);
    }

    /**
     * Returns the container's status: {@code created}, {@code running}, {@code paused}, {@code restarting}, {@code
     * exited} or {@code dead}.
     */
    String status() {
        return property("status");
    }

    boolean isRunning() {
        return status().equals("running");
    }

    /**
     * Returns whether the container can never become a usable host. If it was never started, its private host key may
     * be lost.
     */
    boolean isAbandoned() {
        return status().equals("created") || status().equals("dead") || status().equals("removing");
    }

    LabKernel kernel() {
        return LabKernel.of(property(LabCommands.KERNEL_VARIABLE));
    }

    /** Returns when the container was last started, in the engine's format. */
    String startedAt() {
        return property("started");
    }

    /** Returns whether the container is running without an IP address. */
    boolean isDisconnected() {
        return isRunning() && property("address").isEmpty();
    }

    Found toFound(DockerEndpoint engine, LoginKey key) {
        String containerAddress = property("address");
        boolean reachable = isRunning()
                && !containerAddress.isEmpty()
                && (engine.isLocal() || !property("ssh-port").isEmpty());
        Optional<Endpoint> endpoint = reachable ? Optional.of(endpoint(engine, key)) : Optional.empty();
        Optional<String> privateAddress =
                reachable && !engine.isLocal() ? Optional.of(containerAddress) : Optional.empty();
        return new Found(id(), reachable && key.exists(), endpoint, privateAddress, settings());
    }

    private Endpoint endpoint(DockerEndpoint engine, LoginKey key) {
        return new Endpoint(
                engine.isLocal() ? property("address") : engine.host(),
                engine.isLocal() ? 22 : Integer.parseInt(property("ssh-port")),
                "root",
                Optional.of(key.file().toAbsolutePath()),
                new HostTrust.PublicKey(property("host-key")));
    }

    private Entries settings() {
        TreeMap<String, Value> settings = new TreeMap<>();
        settings.put("system", Values.text(property("system")));
        if (!property("with-engine").isEmpty()) {
            settings.put("with_engine", Values.bool(property("with-engine").equals("true")));
        }
        if (!property("engine-suite").isEmpty()) {
            settings.put("engine_suite", Values.text(property("engine-suite")));
        }
        settings.put("kernel", Values.text(kernel().keyword()));
        if (kernel() == LabKernel.OWN) {
            sizeVariables().forEach((setting, variable) -> {
                if (!property(variable).isEmpty()) {
                    settings.put(setting, new Numeric(new BigDecimal(property(variable))));
                }
            });
        }
        BigDecimal memory = new BigDecimal(property("memory"));
        if (memory.signum() > 0) {
            settings.put("memory", new Numeric(memory));
        }
        BigDecimal cpus = new BigDecimal(property("nano-cpus")).movePointLeft(9);
        if (cpus.signum() > 0) {
            settings.put("cpus", new Numeric(cpus));
        }
        Matcher size = SIZE.matcher(property("disk"));
        if (size.find()) {
            settings.put("disk", new Numeric(new BigDecimal(size.group(1))));
        }
        return new Entries(settings);
    }

    private static Map<String, String> sizeVariables() {
        return Map.of("memory", LabCommands.MEMORY_VARIABLE, "disk", LabCommands.DISK_VARIABLE);
    }

    private String property(String name) {
        return properties.getOrDefault(name, "");
    }
}
