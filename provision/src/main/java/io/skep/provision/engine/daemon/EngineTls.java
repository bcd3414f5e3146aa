package io.skep.provision.engine.daemon;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.spec.ListenAddress;
import io.skep.provision.facts.HostFacts;
import io.skep.provision.tls.CertificateAuthority;
import io.skep.provision.tls.IssuedCertificate;
import io.skep.provision.tls.Pem;
import io.skep.provision.tls.ServerCertificate;
import io.skep.provision.tls.SubjectAltNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;

/** The block {@code tls} of an engine's spec against its host: what is seen of it, and which files it asks for. */
public record EngineTls(Entries tls, ListenAddress listen, HostNetwork network) {

    private static final List<String> NOWHERE_SEEN =
            List.of(EngineSpec.SANS, EngineSpec.KEY_TYPE, EngineSpec.VALID, EngineSpec.PEER);

    /** The one that a spec asks for; empty where it asks for none. */
    public static Optional<EngineTls> of(Entries spec, ReadOnlyConnection host) throws RemoteException, InterruptedException {
        Optional<ListenAddress> listen = EngineSpec.listen(spec);
        if (!(spec.get(EngineSpec.TLS) instanceof Entries tls) || listen.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new EngineTls(
                tls, listen.get(), HostNetwork.of(host, listen.get().port())));
    }

    /** The names by which the engine may be asked: all that the host has, is called or was asked for. */
    SortedSet<String> names(Entries hostOutputs, String name) {
        List<String> all = new ArrayList<>(List.of(name, "localhost", "127.0.0.1"));
        for (String output : List.of("address", "private_address")) {
            Values.textOf(hostOutputs, output).ifPresent(all::add);
        }
        if (!listen.everywhere()) {
            all.add(listen.address());
        }
        all.addAll(network.addresses());
        all.addAll(Values.textsOf(tls, EngineSpec.SANS));
        return SubjectAltNames.of(all);
    }

    /**
     * What is seen, named as in the spec; what counts for the next certificate only is as it is asked for.
     *
     * @param used whether the engine's file says that clients need a certificate
     */
    public Entries seen(ReadContext window, RefreshTarget target, TlsFiles files, boolean used) {
        TreeMap<String, Value> seen = new TreeMap<>();
        boolean handed = network.listens() && files.machine().isEmpty();
        SocketDropIn.seen(files.socket()).filter(_ -> handed).ifPresent(there -> {
            Value written = there.equals(listen) ? tls.get(EngineSpec.LISTEN) : Values.text(there.text());
            seen.put(EngineSpec.LISTEN, written);
        });
        for (String name : NOWHERE_SEEN) {
            if (!(tls.get(name) instanceof Nothing)) {
                seen.put(name, tls.get(name));
            }
        }
        Value rotation = target.recorded()
                .map(spec -> Values.entriesOf(spec, EngineSpec.TLS).get(EngineSpec.ROTATION))
                .orElse(Value.NOTHING);
        if (!(rotation instanceof Nothing)) {
            seen.put(EngineSpec.ROTATION, rotation);
        }
        Address host = target.address().as("host");
        String name = Values.textOf(window.outputs(host), "name").orElse(host.label());
        String standing = new ServerCertificate(tls, names(window.outputs(host), name))
                .judged(window, files.certificate(), files.authorities());
        seen.put(
                EngineSpec.CERTIFICATE,
                Values.text(standing.equals(ServerCertificate.VALID) && !used ? "not asked of clients" : standing));
        return new Entries(seen);
    }

    /**
     * The files as they should be. A certificate that is in order stays.
     *
     * @param renews whether another key and certificate are made whatever stands there
     */
    TlsFiles wanted(ApplyContext world, Address engine, String name, TlsFiles found, boolean renews) {
        CertificateAuthority authority = ServerCertificate.authority(world);
        String socket = SocketDropIn.of(listen);
        ServerCertificate server = new ServerCertificate(tls, names(world.outputs(engine.as("host")), name));
        boolean stays = !renews
                && server.judged(authority, found.certificate(), world.now()).equals(ServerCertificate.VALID);
        if (stays) {
            return new TlsFiles(socket, "", authority.bundle(), found.certificate(), Optional.empty());
        }
        IssuedCertificate issued = server.issued(world, name);
        return new TlsFiles(
                socket, "", authority.bundle(), Pem.of(issued.certificate()), Optional.of(issued.keyText()));
    }

    /** Fails where the engine could not listen there. */
    public void check(String host, HostFacts facts, boolean installed) {
        if (facts.scripted()) {
            throw new UserError(host + ": tls needs systemd, which opens the engine's port, and " + facts.shown()
                    + " starts its services with " + facts.init()
                    + ". Take tls out of its engine block; its engine is reached over SSH as well");
        }
        if (installed && !network.handed()) {
            throw new UserError(
                    host + ": the service of Docker Engine does not take its sockets from systemd (there is no"
                            + " -H fd:// in its unit), so it cannot be made to listen on " + listen.text()
                            + ". Give it the unit that Docker's packages have, or take tls out of its engine block");
        }
        boolean known = network.addresses().isEmpty()
                || listen.everywhere()
                || SubjectAltNames.of(network.addresses()).contains(listen.address())
                || listen.address().startsWith("127.");
        if (!known) {
            throw new UserError(host + ": the engine is to listen on " + listen.address() + ", and the host has "
                    + String.join(", ", network.addresses())
                    + ". Write one of these as listen, or 0.0.0.0 for all of them");
        }
    }
}
