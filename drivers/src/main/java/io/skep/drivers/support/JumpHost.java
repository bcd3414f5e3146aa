package io.skep.drivers.support;

import static io.skep.drivers.support.DriverSchemas.TEXT;
import static io.skep.drivers.support.DriverSchemas.WHOLE;
import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;

import io.skep.drivers.Site;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.Jump;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.util.Optional;

/** The {@code jump} block of a cloud driver. The last two components tell an unset field from one that is not known yet. */
public record JumpHost(
        Optional<String> host,
        Optional<String> address,
        @Default("22") int port,
        Optional<String> user,
        Optional<String> key,
        String hostKey,
        @Named("host") Value givenHost,
        @Named("address") Value givenAddress) {
    public static final Schema SCHEMA = Schema.of(
            optional("host", new Type.Reference(Kinds.HOST), "A host of the topology to use as the jump host."),
            optional("address", TEXT, "Name or IP address of a jump host outside the topology."),
            defaulted("port", WHOLE, Values.number(22), "The SSH port."),
            optional("user", TEXT, "The SSH user on the jump host. Default: the host's user."),
            optional("key", TEXT, "The SSH private key file for the jump host. Default: the host's key."),
            optional("host_key", TEXT, "The jump host's public host key. Default: as listed in ~/.ssh/known_hosts."));

    private static final SpecReader<JumpHost> READER = SpecReader.of(JumpHost.class, SCHEMA);

    /** Returns the block that names only a host of the topology. */
    public static JumpHost of(String reference) {
        return READER.read(Entries.NONE.with("host", Values.text(reference)));
    }

    /** Resolves a host reference, which omits the resource kind unless it points into a module. */
    public static Jump inTopology(String reference) {
        return new Jump.OfTopology(reference.startsWith("module.") ? reference : Kinds.HOST + "." + reference);
    }

    /** Trusts the given public key or, if it is empty, the user's {@code known_hosts}. */
    public static HostTrust trust(Site site, String hostKey) {
        return hostKey.isEmpty()
                ? new HostTrust.KnownHosts(site.path("~/.ssh/known_hosts"))
                : new HostTrust.PublicKey(hostKey);
    }

    boolean isInTopology() {
        return !givenHost.equals(Value.NOTHING);
    }

    /** Returns the route to a host, whose user and key serve as defaults. */
    Optional<Jump> routeTo(Site site, String hostUser, Path hostLoginKey) {
        Optional<Path> loginKey = Optional.of(key.map(site::path).orElse(hostLoginKey));
        return host.map(JumpHost::inTopology)
                .or(() -> address.map(name -> new Jump.Machine(
                        name, new Endpoint(name, port, user.orElse(hostUser), loginKey, trust(site, hostKey)))));
    }
}
