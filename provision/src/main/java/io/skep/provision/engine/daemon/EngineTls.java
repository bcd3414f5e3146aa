package io.skep.provision.engine.daemon;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.spec.ListenAddress;
import io.skep.provision.facts.HostFacts;
import io.skep.provision.tls.CertificateAuthority;
import io.skep.provision.tls.CertificateStatus;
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
public record EngineTls(Entries tls, ListenAddress listen, List<String> sans, HostNetwork network) {

    private static final List<String> UNOBSERVABLE_ATTRIBUTES =
            List.of(EngineSpec.SANS, EngineSpec.KEY_TYPE, EngineSpec.VALID, EngineSpec.PEER);

    /** Reads the host's network for the spec's {@code tls} block. Returns empty if the spec does not enable TLS. */
    public static Optional<EngineTls> of(EngineSpec spec, ReadOnlyConnection host)
            throws RemoteException, InterruptedException {
        Optional<ListenAddress> listen = spec.listenAddress();
        if (spec.tls().isEmpty() || listen.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new EngineTls(
                spec.tls().get(),
                listen.get(),
                spec.listener().sans().known(),
                HostNetwork.read(host, listen.get().port())));
    }

    /**
     * Returns the subject alternative names for the certificate: the host's names and addresses, and the configured
     * names.
     */
    SortedSet<String> subjectAltNames(HostOutputs host, String hostName) {
        List<String> names = new ArrayList<>(List.of(hostName, "localhost", "127.0.0.1"));
        host.address().ifPresent(names::add);
        host.privateAddress().ifPresent(names::add);
        if (!listen.isWildcard()) {
            names.add(listen.address());
        }
        names.addAll(network.addresses());
        names.addAll(sans);
        return SubjectAltNames.normalize(names);
    }

    /**
     * Returns the observed {@code tls} block. Attributes that only affect the next certificate keep their configured
     * values.
     *
     * @param verifiesClients whether {@code daemon.json} requires client certificates
     */
    public Entries observe(ReadContext context, RefreshTarget target, TlsFiles files, boolean verifiesClients) {
        TreeMap<String, Value> observed = new TreeMap<>();
        // Report listen only if the port is open, and not through Docker Machine's drop-in.
        // Otherwise the attribute is missing, so the plan shows a difference.
        boolean listensThroughSystemd =
                network.listening() && files.machineDropIn().isEmpty();
        TlsFiles.parseSocketDropIn(files.socketDropIn())
                .filter(_ -> listensThroughSystemd)
                .ifPresent(actual -> {
                    Value value =
                            actual.equals(listen) ? tls.get(EngineSpec.LISTEN) : Values.text(actual.hostAndPort());
                    observed.put(EngineSpec.LISTEN, value);
                });
        for (String attribute : UNOBSERVABLE_ATTRIBUTES) {
            if (!(tls.get(attribute) instanceof Nothing)) {
                observed.put(attribute, tls.get(attribute));
            }
        }
        // The host does not record rotation. Report the stored value, so that a new one is planned
        // as a change.
        Value rotation = target.stored()
                .flatMap(spec -> EngineSpec.of(spec).tls())
                .map(stored -> stored.get(EngineSpec.ROTATION))
                .orElse(Value.NOTHING);
        if (!(rotation instanceof Nothing)) {
            observed.put(EngineSpec.ROTATION, rotation);
        }
        Address host = target.address().host();
        HostOutputs outputs = HostOutputs.of(context.outputs(host));
        String certificateStatus = new ServerCertificate(tls, subjectAltNames(outputs, outputs.nameOr(host)))
                .status(context, files.certificate(), files.authorities());
        observed.put(
                EngineSpec.CERTIFICATE,
                Values.text(
                        certificateStatus.equals(ServerCertificate.VALID) && !verifiesClients
                                ? CertificateStatus.CLIENTS_NOT_VERIFIED.stored()
                                : certificateStatus));
        return new Entries(observed);
    }

    /**
     * Returns the desired TLS files. A valid certificate is kept.
     *
     * @param renewCertificate whether to issue a new key and certificate even if the current ones are valid
     */
    TlsFiles desiredFiles(
            ApplyContext context, Address engine, String hostName, TlsFiles current, boolean renewCertificate) {
        CertificateAuthority authority = CertificateAuthority.require(context);
        String socket = TlsFiles.renderSocketDropIn(listen);
        ServerCertificate server =
                new ServerCertificate(tls, subjectAltNames(HostOutputs.of(context.outputs(engine.host())), hostName));
        boolean keepCertificate = !renewCertificate
                && server.status(authority, current.certificate(), context.now())
                        .equals(ServerCertificate.VALID);
        if (keepCertificate) {
            return new TlsFiles(
                    socket, /* machineDropIn= */ "", authority.bundle(), current.certificate(), Optional.empty());
        }
        IssuedCertificate issued = server.issue(context, hostName);
        return new TlsFiles(
                socket,
                /* machineDropIn= */ "",
                authority.bundle(),
                Pem.encode(issued.certificate()),
                Optional.of(issued.keyPem()));
    }

    /** Fails if the engine could not listen on the configured address on this host. */
    public void check(String host, HostFacts facts, boolean installed) {
        if (facts.usesInitScripts()) {
            throw new UserError(host + ": tls requires systemd to open the engine's port, but " + facts.displayName()
                    + " uses " + facts.init() + ". Remove the tls block. The engine remains reachable over SSH");
        }
        if (installed && !network.socketActivated()) {
            throw new UserError(host + ": Docker Engine cannot listen on " + listen.hostAndPort()
                    + " because its unit does not use systemd socket activation (-H fd:// is missing)."
                    + " Restore the unit from Docker's packages, or remove the tls block");
        }
        boolean isLocalAddress = network.addresses().isEmpty()
                || listen.isWildcard()
                || SubjectAltNames.normalize(network.addresses()).contains(listen.address())
                || listen.address().startsWith("127.");
        if (!isLocalAddress) {
            throw new UserError(host + ": Docker Engine cannot listen on " + listen.address()
                    + " because the host's addresses are " + String.join(", ", network.addresses())
                    + ". Set listen to one of these, or to 0.0.0.0 for all of them");
        }
    }
}
