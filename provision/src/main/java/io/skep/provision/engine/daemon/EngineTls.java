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

/**
 * An engine's {@code tls} block together with its host's network. Observes the TLS setup and computes the desired TLS
 * files.
 */
public record EngineTls(Entries tls, ListenAddress listen, HostNetwork network) {

    private static final List<String> NOWHERE_SEEN =
            List.of(EngineSpec.SANS, EngineSpec.KEY_TYPE, EngineSpec.VALID, EngineSpec.PEER);

    /** Reads the host's network for the spec's {@code tls} block. Returns empty if the spec does not enable TLS. */
    public static Optional<EngineTls> of(Entries spec, ReadOnlyConnection host) throws RemoteException, InterruptedException {
        Optional<ListenAddress> listen = EngineSpec.listen(spec);
        if (!(spec.get(EngineSpec.TLS) instanceof Entries tls) || listen.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new EngineTls(
                tls, listen.get(), HostNetwork.of(host, listen.get().port())));
    }

    /**
     * Returns the subject alternative names for the certificate: the host's names and addresses, and the configured
     * names.
     */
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
     * Returns the observed {@code tls} block. Attributes that only affect the next certificate keep their configured
     * values.
     *
     * @param used whether {@code daemon.json} requires client certificates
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
     * Returns the desired TLS files. A valid certificate is kept.
     *
     * @param renews whether to issue a new key and certificate even if the current ones are valid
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

    /** Fails if the engine could not listen on the configured address on this host. */
    public void check(String host, HostFacts facts, boolean installed) {
        if (facts.scripted()) {
            throw new UserError(host + ": tls requires systemd to open the engine's port, but " + facts.shown() + " uses " + facts.init() + ". Remove the tls block. The engine remains reachable over SSH");
        }
        if (installed && !network.handed()) {
            throw new UserError(
                    host + ": Docker Engine cannot listen on " + listen.text() + " because its unit does not use systemd socket activation (-H fd:// is missing)." + " Restore the unit from Docker's packages, or remove the tls block");
        }
        boolean known = network.addresses().isEmpty()
                || listen.everywhere()
                || SubjectAltNames.of(network.addresses()).contains(listen.address())
                || listen.address().startsWith("127.");
        if (!known) {
            throw new UserError(host + ": Docker Engine cannot listen on " + listen.address() + " because the host's addresses are " + String.join(", ", network.addresses()) + ". Set listen to one of these, or to 0.0.0.0 for all of them");
        }
    }
}
