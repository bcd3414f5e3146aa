package io.skep.cli.machine.host;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.cloud.MachineCloud;
import io.skep.cli.machine.host.MachineContext.TlsFile;
import io.skep.cli.machine.host.engine.TlsEngineClient;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.drivers.machine.Plugins;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Selects the driver of a machine, and connects to the machine's engine. */
public record MachineDrivers(MachineContext context) {

    /**
     * Returns the mapping for a value of {@code --driver}. An installed plugin takes precedence over skep's cloud drivers,
     * but not over its other drivers.
     */
    public DriverMapping mappingFor(String name) {
        return name.equals(VirtualBoxMapping.NAME) ? new VirtualBoxMapping(context) : dockerMachineMapping(name);
    }

    private DriverMapping dockerMachineMapping(String name) {
        return switch (name) {
            case "none" -> new NoneMapping();
            case "generic" -> new GenericMapping(context);
            default -> pluginOrCloudMapping(name);
        };
    }

    private DriverMapping pluginOrCloudMapping(String name) {
        Plugins plugins = Plugins.onPath(context.environment().getOrDefault("PATH", ""));
        if (plugins.isInstalled(name)) {
            return new PluginMapping(name, context, plugins);
        }
        return cloudMapping(name)
                .orElseThrow(
                        () -> MachineError.failed("Driver \"" + name + "\" not found. Do you have the plugin binary"
                                + " \"docker-machine-driver-" + name + "\" accessible in your PATH?"));
    }

    private Optional<DriverMapping> cloudMapping(String name) {
        return MachineCloud.named(name).map(cloud -> new CloudMapping(context, cloud));
    }

    /**
     * Returns the status reader for a machine. A host of a topology is read from that topology's state, and any other
     * machine through its driver.
     */
    public MachineReader reader(MachineConfig machine) {
        return context.topology()
                .filter(_ -> TopologyMachines.isTopologyHost(machine))
                .<MachineReader>map(topology -> new TopologyMachines(topology, context.commandContext()))
                .orElseGet(() -> new DriverClient(context, mappingOfExisting(machine)));
    }

    /** Returns the operations that create, start, stop and remove a machine in the store. */
    public MachineLifecycle lifecycle(MachineConfig machine) {
        return new MachineLifecycle(context, mappingOfExisting(machine), machine);
    }

    /**
     * Returns the mapping for an existing machine. A machine that skep's own driver created stays with that driver, even
     * if a plugin is installed later. Any other machine uses its plugin if that is installed.
     */
    private DriverMapping mappingOfExisting(MachineConfig machine) {
        String name = machine.driverName();
        return machine.hasLineage() ? cloudMapping(name).orElseGet(() -> mappingFor(name)) : dockerMachineMapping(name);
    }

    /** Returns the directory with the TLS files that the Docker client needs for the machine's engine. */
    public Path certificateDirectory(MachineConfig machine) {
        return reader(machine)
                .certificateDirectory(machine)
                .orElseGet(() -> context.store().directory(machine.name()));
    }

    /** Returns a TLS client for the machine's engine at the given URL. */
    public TlsEngineClient engineClient(MachineConfig machine, String url) {
        String authority = URI.create(url).getAuthority();
        Optional<Path> directory = reader(machine).certificateDirectory(machine);
        Function<TlsFile, Path> path =
                file -> directory.map(own -> own.resolve(file.name())).orElseGet(() -> context.path(file, machine));
        return new TlsEngineClient(
                authority, path.apply(TlsFile.CA), path.apply(TlsFile.CLIENT), path.apply(TlsFile.CLIENT_KEY));
    }

    /** Returns the version of the machine's engine. Fails if the engine does not respond. */
    public String engineVersion(MachineConfig machine, String url) throws InterruptedException {
        try {
            return engineClient(machine, url).version();
        } catch (IOException | IllegalArgumentException | NullPointerException e) {
            throw MachineError.failed("Unable to query docker version: Cannot connect to the docker engine endpoint");
        } catch (GeneralSecurityException e) {
            throw MachineError.failed("Unable to query docker version: " + e.getMessage());
        }
    }

    /**
     * Returns the URL of the engine, or of the Swarm manager if {@code swarm} is true, after verifying the certificates
     * with a TLS handshake.
     */
    public String verifiedUrl(MachineConfig machine, boolean swarm) {
        String engineUrl = reader(machine).url(machine);
        String url = swarm ? LegacySwarmOptions.managerUrl(machine, engineUrl) : engineUrl;
        Optional<String> error = connectionError(machine, url);
        if (error.isEmpty()) {
            return url;
        }
        if (swarm && connectionError(machine, engineUrl).isEmpty()) {
            throw MachineError.failed(
                    "Connection to Swarm cannot be checked but the certs are valid. Maybe swarm is not started");
        }
        throw MachineError.failed("Error checking and/or regenerating the certs: There was an error validating"
                + " certificates for host \"" + url.replaceFirst("^[^:]+://", "") + "\": " + error.get() + "\n"
                + "You can attempt to regenerate them using 'docker-machine regenerate-certs [name]'.\n"
                + "Be advised that this will trigger a Docker daemon restart which might stop running containers.\n");
    }

    /** Returns the reason why a TLS connection to the URL fails, or empty if it succeeds. */
    private Optional<String> connectionError(MachineConfig machine, String url) {
        try {
            if (URI.create(url).getPort() < 0) {
                return Optional.of("missing port in address");
            }
            engineClient(machine, url).handshake();
            return Optional.empty();
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            return Optional.of(Objects.requireNonNullElse(e.getMessage(), e.toString()));
        }
    }
}
