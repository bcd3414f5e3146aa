package io.skep.drivers.generic;

import io.skep.drivers.Driver;
import io.skep.drivers.ForeignHost;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.generic.sshconfig.LocalUser;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.plans.topology.Beside;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Adopts machines. What is written about one is the truth: a host is found as soon as its address is known, and whether
 * it answers is seen by whoever connects to it. Nothing on the machine is read or changed here.
 */
public final class GenericDriver implements Driver {

    private static final int PATIENCE = 10_000;
    private static final Schema SETTINGS = AccessSchema.host();

    @Override
    public String name() {
        return "generic";
    }

    @Override
    public Schema settings() {
        return SETTINGS;
    }

    @Override
    public Entries completed(Entries settings, Beside beside) {
        Optional<String> file = Values.textOf(settings, "ssh_config");
        if (file.isPresent()) {
            LocalUser person = LocalUser.ours(beside.environment());
            String written = file.get();
            Path path = written.startsWith("~/") ? person.home().resolve(written.substring(2)) : beside.path(written);
            return new SshConfigDefaults(path, person).completed(settings);
        }
        Entries all =
                settings.get("port") instanceof Value.Nothing ? settings.with("port", Values.number(22)) : settings;
        return all.get("user") instanceof Value.Nothing ? all.with("user", Values.text("root")) : all;
    }

    @Override
    public boolean adopts() {
        return true;
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) {
        if (!OpaqueValues.origins(List.of(site.settings().get("jump"))).isEmpty()) {
            return Optional.empty(); // without its jump it would be looked for where it is not
        }
        return Values.textOf(site.settings(), "address")
                .map(address -> new Found(
                        address,
                        true,
                        Optional.of(new EndpointResolver(site).endpoint(address)),
                        Optional.empty(),
                        Entries.NONE));
    }

    @Override
    public Optional<Found> adopt(Site site, HostTag tag, String id) throws RemoteException, InterruptedException {
        Optional<Found> host = find(site, tag);
        Optional<String> address = host.map(Found::id);
        if (address.isPresent() && !address.get().equals(id)) {
            throw new ForeignHost("the topology says that its address is " + address.get());
        }
        if (host.flatMap(Found::endpoint).flatMap(Endpoint::via).isPresent()) {
            return host; // whether it answers behind its jump is seen by whoever connects to it
        }
        int port = Values.longOf(site.settings(), "port").orElse(22L).intValue();
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(id, port), PATIENCE);
        } catch (IOException silent) {
            throw new RemoteException("nothing answers at " + id + " port " + port, false, silent);
        }
        return host;
    }

    @Override
    public Optional<String> bound() {
        return Optional.empty();
    }

    @Override
    public Found create(Site site, HostTag tag) {
        return find(site, tag)
                .orElseThrow(() -> new UserError("Host " + tag.name() + " has no address; write driver \"generic\" "
                        + "{ address = \"...\" } in " + tag.address() + "."));
    }

    @Override
    public void destroy(Site site, HostTag tag) {
        site.say("The machine itself stays as it is");
    }

    @Override
    public List<String> problems(Entries settings) {
        return AccessValidator.of(settings);
    }
}
