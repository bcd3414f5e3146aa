package io.skep.drivers.generic;

import io.skep.drivers.Driver;
import io.skep.drivers.ForeignHost;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.generic.sshconfig.LocalUser;
import io.skep.drivers.support.AccessValidator;
import io.skep.drivers.support.DriverSchemas;
import io.skep.drivers.support.EndpointResolver;
import io.skep.drivers.support.SshSettings;
import io.skep.plans.failure.UserError;
import io.skep.plans.pace.SshPort;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.plans.topology.Beside;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Adopts existing machines that are reachable over SSH.
 *
 * <p>The configuration is the source of truth: a host counts as existing as soon as its address is known, and an
 * unreachable host is detected by the code that later connects to it. This driver never reads or changes anything on
 * the machine.
 */
public final class GenericDriver implements Driver {

    /** Maps Docker Machine's flags to the equivalent settings. */
    private static final String MACHINE_FLAG_ALIASES = """
            ip-address  address
            ssh-port    port
            ssh-user    user
            ssh-key     key
            """;

    private static final Schema SETTINGS = SshSettings.schema(
                    List.of(Attribute.required(
                                    "address", DriverSchemas.TEXT, "Name or IP address, or an alias in ssh_config.")
                            .replacing()),
                    List.of(
                            Attribute.optional(
                                    "ssh_config",
                                    DriverSchemas.TEXT,
                                    "An OpenSSH configuration, such as ~/.ssh/config, for the settings that are not given here.")))
            .withAliases("generic-", MACHINE_FLAG_ALIASES);

    @Override
    public String name() {
        return "generic";
    }

    @Override
    public boolean acceptsPortablePaths() {
        return true;
    }

    @Override
    public Schema settings() {
        return SETTINGS;
    }

    @Override
    public Entries completed(Entries settings, Beside beside) {
        Optional<String> file = SshSettings.of(settings).sshConfig();
        if (file.isPresent()) {
            LocalUser localUser = LocalUser.current(beside.environment());
            String configuredPath = file.get();
            Path path = configuredPath.startsWith("~/")
                    ? localUser.home().resolve(configuredPath.substring(2))
                    : beside.path(configuredPath);
            return new SshConfigDefaults(path, localUser).applyTo(settings);
        }
        Entries withPort = SshConfigDefaults.withDefault(settings, "port", Optional.of(Values.number(22)));
        return SshConfigDefaults.withDefault(withPort, "user", Optional.of(Values.text("root")));
    }

    @Override
    public boolean adopts() {
        return true;
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) {
        if (!OpaqueValues.origins(List.of(site.settings().get("jump"))).isEmpty()) {
            return Optional
                    .empty(); // The jump host is not known yet, and a direct connection would go to the wrong place.
        }
        return SshSettings.of(site.settings())
                .address()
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
            throw new ForeignHost("the topology sets its address to " + address.get());
        }
        if (host.flatMap(Found::endpoint).flatMap(Endpoint::via).isPresent()) {
            return host; // Reachability through a jump host is checked on the first connection.
        }
        int port = SshSettings.of(site.settings()).portOrDefault();
        try {
            SshPort.of(tag.name(), id, port).requireOpen();
        } catch (RemoteException e) {
            throw new RemoteException("cannot connect to " + id + " port " + port, false, e);
        }
        return host;
    }

    @Override
    public Optional<String> moveRestriction() {
        return Optional.empty();
    }

    @Override
    public Found create(Site site, HostTag tag) {
        return find(site, tag)
                .orElseThrow(() -> new UserError("Host " + tag.name() + " has no address. Add driver \"generic\" "
                        + "{ address = \"...\" } to " + tag.address() + "."));
    }

    @Override
    public void destroy(Site site, HostTag tag) {
        site.progress("The machine itself is left unchanged");
    }

    @Override
    public List<String> problems(Entries settings) {
        return AccessValidator.validate(settings);
    }
}
