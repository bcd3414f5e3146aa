package io.skep.drivers.lab;

import io.skep.drivers.Driver;
import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LocalSetup;
import io.skep.drivers.LoginKey;
import io.skep.drivers.PowerControl;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.drivers.vm.SshReadiness;
import io.skep.plans.apply.Ownership;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Hosts are containers with systemd and sshd on a Docker Engine. */
public final class LabDriver implements Driver, PowerControl {

    /** Hosts that come and go together. */
    private record Place(Ownership owner, Path ownFolder) {}

    private final DockerCli docker;
    private final SshReadiness greeting;
    private final LocalMachine machine;
    private final HostImage images;
    private final Capabilities capabilities;
    private final Map<Place, SharedLabResources> shared = new ConcurrentHashMap<>();
    private volatile Optional<DockerEndpoint> known = Optional.empty();

    /** The driver on the engine that the docker command of this machine talks to. */
    public LabDriver() {
        this(new DockerProcess(), SshReadiness.REAL);
    }

    LabDriver(DockerCli docker, SshReadiness greeting) {
        this(docker, greeting, LocalMachine.current());
    }

    LabDriver(DockerCli docker, SshReadiness greeting, LocalMachine machine) {
        this.docker = docker;
        this.greeting = greeting;
        this.machine = machine;
        this.images = new HostImage(docker, machine);
        this.capabilities = new Capabilities(docker);
    }

    @Override
    public String name() {
        return "lab";
    }

    @Override
    public Schema settings() {
        return LabSettings.SCHEMA;
    }

    @Override
    public List<String> problems(Entries settings) {
        return LabSettings.problems(settings);
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        DockerEndpoint engine = engine();
        LabContainers containers = containers(engine);
        Optional<LabeledObject> container = containers.of(tag);
        if (container.isPresent()) {
            return Optional.of(facts(container.get().id()).found(engine, loginKey(site)));
        }
        containers.refuseForeign(tag);
        return Optional.empty();
    }

    /** A run that was killed before the first container leaves the network, and so does who removes all containers by hand. */
    @Override
    public Optional<String> remains(Site site, HostTag tag) throws RemoteException, InterruptedException {
        if (!containers(engine()).noneOf(tag.owner())) {
            return Optional.empty();
        }
        return commons(site).find().map(network -> "its network " + network.name());
    }

    @Override
    public List<Tagged> ours(Site site) throws RemoteException, InterruptedException {
        DockerEndpoint engine = engine();
        List<Tagged> ours = new ArrayList<>();
        for (LabeledObject container : containers(engine).all()) {
            Optional<HostTag> tag = container
                    .hostTag()
                    .filter(its -> its.owner().topology().equals(site.owner().topology()));
            if (tag.isPresent()) {
                ours.add(new Tagged(tag.get(), facts(container.id()).found(engine, loginKey(site))));
            }
        }
        return ours;
    }

    /** Only root can install anything. For other users, {@link #create} fails with the command to run. */
    @Override
    public List<LocalSetup> localSetup(Entries settings) throws InterruptedException {
        if (!machine.root()) {
            return List.of();
        }
        LabSettings lab = LabSettings.of(settings);
        List<LocalSetup> needed = new ArrayList<>();
        boolean hasImage = false;
        try {
            containers(engine());
            hasImage = images.hasBaseImage(lab);
        } catch (DriverUnavailableException missing) {
            needed.add(
                    machine.has("docker") && machine.has("dockerd") ? LabSetup.START_ENGINE : LabSetup.INSTALL_ENGINE);
        } catch (RemoteException unreachable) {
            // Installing nothing here would help. Create reports the failure for each host.
            return List.of();
        }
        if (!hasImage && images.lacksBuilder(lab)) {
            needed.add(LabSetup.INSTALL_IMAGE_BUILDER);
        }
        return needed;
    }

    @Override
    public Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        DockerEndpoint engine = engine();
        LabSettings settings = LabSettings.of(site.settings());
        LabContainers containers = containers(engine);
        containers.refuseForeign(tag);
        Optional<LabHost> there = Optional.empty();
        Optional<LabeledObject> container = containers.of(tag);
        if (container.isPresent()) {
            there = Optional.of(facts(container.get().id()));
        }
        if (there.filter(LabHost::abandoned).isPresent()) {
            docker.need(LabCommands.remove(there.get().id()));
            there = Optional.empty();
        }
        String id = there.isPresent()
                ? revive(there.get(), site, tag, settings)
                : new LabHostCreator(docker, engine, images, capabilities, commons(site)).make(site, tag, settings);
        LabHost host = running(id, tag);
        if (host.kernel() == LabKernel.OWN) {
            new KernelBoot(docker, site).await(host, tag);
        }
        Found found = host.found(engine, loginKey(site));
        if (host.kernel() == LabKernel.OWN && found.endpoint().isPresent()) {
            // On a busy machine its system takes minutes to come up, where those in containers take a second.
            greeting.await(tag.name(), found.endpoint().get());
        }
        return found;
    }

    @Override
    public void destroy(Site site, HostTag tag) throws RemoteException, InterruptedException {
        LabContainers containers = containers(engine());
        Optional<LabeledObject> container = containers.of(tag);
        if (container.isPresent()) {
            commons(site).leave(container.get().id());
        } else if (containers.noneOf(tag.owner())) {
            commons(site).tidy();
        }
    }

    @Override
    public Set<Power> powers(Entries settings) {
        return Set.of(Power.OFF, Power.KILLED, Power.ON);
    }

    @Override
    public void power(Site site, HostTag tag, Power wanted) throws RemoteException, InterruptedException {
        switch (wanted) {
            case OFF, KILLED, SAVED -> {
                Optional<LabeledObject> container = containers(engine()).of(tag);
                if (container.isPresent()) {
                    String id = container.get().id();
                    docker.need(wanted == Power.KILLED ? LabCommands.kill(id) : LabCommands.stop(id));
                }
            }
            case ON -> create(site, tag);
        }
    }

    /** Brings a host that was made earlier back to where it can be used. */
    private String revive(LabHost host, Site site, HostTag tag, LabSettings settings)
            throws RemoteException, InterruptedException {
        if (commons(site).keyIsNew()) {
            LabHostCreator.authorize(docker, host.id(), commons(site).publicKey());
        }
        if (host.status().equals("paused")) {
            docker.need(LabCommands.unpause(host.id()));
        } else if (!host.running()) {
            docker.need(LabCommands.start(host.id()));
        }
        if (facts(host.id()).offNetwork()) {
            commons(site).rejoin(tag, settings.subnet(), host.id());
            if (host.kernel() == LabKernel.OWN) {
                // Its kernel holds on to the interface that is gone.
                docker.need(LabCommands.restart(host.id()));
            }
        }
        return host.id();
    }

    private LabHost running(String id, HostTag tag) throws RemoteException, InterruptedException {
        LabHost host = facts(id);
        if (!host.running()) {
            CommandResult lines = docker.run(LabCommands.lastLines(id));
            throw new RemoteException(
                    "The container of host " + tag.name() + " is " + host.status()
                            + " right after its start; its last lines: " + DockerCli.reason(lines),
                    false);
        }
        return host;
    }

    private LabHost facts(String id) throws RemoteException, InterruptedException {
        return LabHost.read(docker.need(LabCommands.facts(id)));
    }

    /** Asked once: each docker command is a process. */
    private DockerEndpoint engine() throws RemoteException, InterruptedException {
        if (known.isEmpty()) {
            known = Optional.of(DockerEndpoint.of(docker));
        }
        return known.orElseThrow();
    }

    private LabContainers containers(DockerEndpoint engine) throws RemoteException, InterruptedException {
        try {
            return LabContainers.list(docker);
        } catch (DriverUnavailableException missing) {
            throw missing;
        } catch (RemoteException failed) {
            if (engine.stopped()) {
                throw new DriverUnavailableException("No Docker Engine answers at " + engine.url() + ": " + failed.getMessage()
                        + "\nStart it (sudo systemctl start docker) or install it (sudo apt-get install docker.io).");
            }
            throw failed;
        }
    }

    private SharedLabResources commons(Site site) {
        Place place = new Place(site.owner(), site.ownFolder());
        return shared.computeIfAbsent(place, key -> new SharedLabResources(docker, site.owner(), loginKey(site)));
    }

    private static LoginKey loginKey(Site site) {
        return new LoginKey(site, "lab");
    }
}
