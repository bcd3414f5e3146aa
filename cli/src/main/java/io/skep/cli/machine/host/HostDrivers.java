package io.skep.cli.machine.host;

import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.cli.machine.store.MachineError;
import io.skep.drivers.machine.Plugins;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The list of drivers, and what is asked of a machine by its driver.
 *
 * @param call for whom
 */
public record HostDrivers(MachineInvocation call) {
    private static final List<HostDriver> ALL = List.of(new NoDriver(), new GenericHost());

    /** The driver of a name, for a new machine. */
    public HostDriver named(String name) {
        return name.equals(VirtualBoxHost.NAME) ? new VirtualBoxHost(call) : asInDockerMachine(name);
    }

    private HostDriver asInDockerMachine(String name) {
        return ALL.stream().filter(each -> each.name().equals(name)).findFirst().orElseGet(() -> plugin(name));
    }

    private HostDriver plugin(String name) {
        Plugins plugins = Plugins.onPath(call.around().environment().getOrDefault("PATH", ""));
        if (!plugins.has(name)) {
            throw MachineError.failed("Driver \"" + name + "\" not found. Do you have the plugin binary"
                    + " \"docker-machine-driver-" + name + "\" accessible in your PATH?");
        }
        return new PluginHost(name, call, plugins);
    }

    /** Whom to ask about a machine. */
    public MachineLook of(MachineConfig machine) {
        return call.topology()
                .filter(_ -> TopologyMachines.is(machine))
                .<MachineLook>map(topology -> new TopologyMachines(topology, call.around()))
                .orElseGet(() -> made(machine));
    }

    /** The driver that made a machine of the store, for who changes it. */
    public HostDriver made(MachineConfig machine) {
        return VirtualBoxHost.made(machine) ? new VirtualBoxHost(call) : asInDockerMachine(machine.driverName());
    }

    /** The folder in which the docker client finds what it needs for a machine's engine. */
    public Path certificates(MachineConfig machine) {
        return of(machine).certificates(machine).orElseGet(() -> call.store().folder(machine.name()));
    }

    /** How the engine of a machine is asked at an address. */
    public TlsEngineClient client(MachineConfig machine, String url) {
        String engine = URI.create(url).getAuthority();
        Optional<Path> own = of(machine).certificates(machine);
        return own.isPresent()
                ? new TlsEngineClient(
                        engine,
                        own.get().resolve("ca.pem"),
                        own.get().resolve("cert.pem"),
                        own.get().resolve("key.pem"))
                : new TlsEngineClient(
                        engine,
                        call.certificate(machine, "tls-ca-cert", "ca.pem"),
                        call.certificate(machine, "tls-client-cert", "cert.pem"),
                        call.certificate(machine, "tls-client-key", "key.pem"));
    }

    /** The version of a machine's engine; fails where it does not answer. */
    public String version(MachineConfig machine, String url) throws InterruptedException {
        try {
            return client(machine, url).version();
        } catch (IOException | IllegalArgumentException | NullPointerException away) {
            throw MachineError.failed("Unable to query docker version: Cannot connect to the docker engine endpoint");
        } catch (GeneralSecurityException wrong) {
            throw MachineError.failed("Unable to query docker version: " + wrong.getMessage());
        }
    }

    /** Where the engine listens, once the certificates of both sides are seen to count. */
    public String checkedUrl(MachineConfig machine, boolean swarm) {
        String own = of(machine).url(machine);
        String url = swarm ? LegacySwarmOptions.url(machine, own) : own;
        Optional<String> wrong = trouble(machine, url);
        if (wrong.isEmpty()) {
            return url;
        }
        if (swarm && trouble(machine, own).isEmpty()) {
            throw MachineError.failed(
                    "Connection to Swarm cannot be checked but the certs are valid. Maybe swarm is not started");
        }
        throw MachineError.failed("Error checking and/or regenerating the certs: There was an error validating"
                + " certificates for host \"" + url.replaceFirst("^[^:]+://", "") + "\": " + wrong.get() + "\n"
                + "You can attempt to regenerate them using 'docker-machine regenerate-certs [name]'.\n"
                + "Be advised that this will trigger a Docker daemon restart which might stop running containers.\n");
    }

    /** Why nobody is let in there; empty where one is. */
    private Optional<String> trouble(MachineConfig machine, String url) {
        try {
            if (URI.create(url).getPort() < 0) {
                return Optional.of("missing port in address");
            }
            client(machine, url).check();
            return Optional.empty();
        } catch (IOException | GeneralSecurityException | IllegalArgumentException wrong) {
            return Optional.of(Objects.requireNonNullElse(wrong.getMessage(), wrong.toString()));
        }
    }
}
