package io.skep.drivers.provider;

import static io.skep.drivers.support.DriverSchemas.BOOL;
import static io.skep.drivers.support.DriverSchemas.STRINGS;
import static io.skep.drivers.support.DriverSchemas.TEXT;
import static io.skep.drivers.support.DriverSchemas.isSet;
import static io.skep.plans.schema.Attribute.optional;
import static io.skep.plans.schema.Attribute.required;

import io.skep.drivers.Driver;
import io.skep.drivers.ForeignHost;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.support.AccessValidator;
import io.skep.drivers.support.EndpointResolver;
import io.skep.drivers.support.SshSettings;
import io.skep.drivers.support.VmReference;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.NameSuggester;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.plans.topology.Beside;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The driver of a host whose machine is a Terraform provider's resource. The provider creates and
 * destroys the machine, so this driver changes nothing and sends no request. It derives the
 * endpoint from its settings, which the host resource has completed from the state.
 */
public final class ProviderDriver implements Driver {

    private static final Schema SETTINGS = SshSettings.schema(
            List.of(
                    required(
                                    VmReference.RESOURCE,
                                    new Type.Anything(),
                                    "The provider's resource that is the machine, such as proxmox_virtual_environment_vm.web[0].")
                            .replacing(),
                    optional(
                            VmReference.PARTS,
                            new Type.Anything(),
                            "A list of further resources that make up the machine, such as its boot disk. The host is replaced and restarted with each."),
                    required("address", TEXT, "The name or IP address at which skep connects."),
                    optional(
                            "private_address",
                            TEXT,
                            "The address at which the other hosts reach it. Default: address."),
                    optional(
                            "cloud_init",
                            new Type.Reference(Kinds.CLOUD_INIT),
                            "The cloud_init that the machine boots with, which sets the user and the keys."),
                    optional(
                            "accept_new_host_key",
                            BOOL,
                            "Whether skep trusts the host key that a VM first presents after skep has created it. Default: false."),
                    optional(
                            "live_attributes",
                            STRINGS,
                            "The attributes of the resource or its parts that change without a restart. Any other update drains the node first.")),
            List.of());

    private static final List<String> SET_BY_CLOUD_INIT =
            List.of("user", "key", "host_key", "host_fingerprint", "known_hosts");

    private record Settings(
            Value resource,
            Value parts,
            Value cloudInit,
            Value acceptNewHostKey,
            List<String> liveAttributes,
            Optional<String> id,
            String address,
            Optional<String> privateAddress) {
        private static final SpecReader<Settings> READER = SpecReader.of(Settings.class);
    }

    @Override
    public String name() {
        return VmReference.DRIVER;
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
    public List<String> problems(Entries settings) {
        Settings given = Settings.READER.readKnownParts(settings);
        List<String> problems = new ArrayList<>(AccessValidator.validate(settings));
        Optional<Address> vm = VmReference.referencedBy(given.resource());
        if (vm.isEmpty()) {
            problems.add(
                    "resource must refer to one instance of a resource block, such as TYPE.NAME or TYPE.NAME[count.index], without quotes or an attribute.");
        } else {
            Set<String> attributes = Stream.concat(
                            Stream.of(given.resource()), VmReference.items(given.parts()).stream())
                    .filter(Entries.class::isInstance)
                    .flatMap(resource -> ((Entries) resource).entries().keySet().stream())
                    .collect(Collectors.toCollection(TreeSet::new));
            for (String path : given.liveAttributes()) {
                String name = path.split("[.\\[]", 2)[0];
                if (!attributes.contains(name)) {
                    problems.add("live_attributes lists \"" + path + "\", but "
                            + vm.get().kind() + " has no such attribute."
                            + NameSuggester.hint(name, attributes)
                                    .map(hint -> " " + hint)
                                    .orElse(""));
                }
            }
        }
        if (isSet(settings, VmReference.PARTS)
                && (!(given.parts() instanceof Value.Items)
                        || VmReference.allReferencedBy(given.parts()).size()
                                < VmReference.items(given.parts()).size())) {
            problems.add(
                    "parts must be a list of instances of resource blocks, such as [TYPE.NAME[count.index]], without quotes or attributes.");
        }
        if (OpaqueValues.isUnknown(given.acceptNewHostKey())) {
            problems.add("accept_new_host_key cannot depend on a resource.");
        } else if (given.acceptNewHostKey().equals(Values.bool(true)) && isSet(settings, "cloud_init")) {
            problems.add("accept_new_host_key cannot be set together with cloud_init, which supplies the host key.");
        }
        if (OpaqueValues.isUnknown(given.cloudInit())) {
            problems.add("cloud_init must refer to a cloud_init block, not to one of its outputs.");
        }
        SET_BY_CLOUD_INIT.stream()
                .filter(name -> isSet(settings, "cloud_init") && isSet(settings, name))
                .forEach(name -> problems.add(
                        name + " cannot be set together with cloud_init, which supplies the user and the keys."));
        return problems;
    }

    /**
     * Replaces the references in {@code resource} and {@code parts} with resource addresses. An
     * invalid {@code resource} gets a placeholder. {@link #problems} has already reported it, so
     * the placeholder never reaches a plan.
     */
    @Override
    public Entries completed(Entries settings, Beside beside) {
        Settings given = Settings.READER.readKnownParts(settings);
        List<String> parts = VmReference.allReferencedBy(given.parts()).stream()
                .map(Address::toString)
                .toList();
        return settings.with(VmReference.PARTS, parts.isEmpty() ? Value.NOTHING : Values.texts(parts))
                .with(
                        VmReference.RESOURCE,
                        Values.text(VmReference.referencedBy(given.resource())
                                .orElse(Address.of(Kinds.RESOURCE, "invalid"))
                                .toString()));
    }

    @Override
    public List<String> restartedBy() {
        return List.of(VmReference.RESOURCE);
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) {
        Settings settings = Settings.READER.readKnownParts(site.settings());
        // A provider reports no address for a machine that is powered off.
        Optional<Endpoint> endpoint = Optional.of(settings.address().strip())
                .filter(address -> !address.isEmpty())
                .map(new EndpointResolver(site)::endpoint);
        return settings.id()
                .map(id -> new Found(
                        id,
                        endpoint.isPresent(),
                        endpoint,
                        settings.privateAddress().filter(address -> !address.isEmpty()),
                        Entries.NONE));
    }

    @Override
    public Optional<Found> adopt(Site site, HostTag tag, String id) {
        Optional<Found> found = find(site, tag);
        // The import ID must be either the address of the VM's resource or the machine's own ID.
        if (Settings.READER.readKnownParts(site.settings()).resource() instanceof Value.Text(String vm)
                && !id.equals(vm)
                && found.filter(host -> !host.id().equals(id)).isPresent()) {
            throw new ForeignHost("the ID of such a host is the address of its machine, which is " + vm);
        }
        return found;
    }

    @Override
    public Optional<String> moveRestriction() {
        return Optional.empty();
    }

    @Override
    public Found create(Site site, HostTag tag) {
        return find(site, tag)
                .orElseThrow(() -> new UserError(
                        "The provider driver works only in a topology that has the resource of " + tag.name() + "."));
    }

    @Override
    public void destroy(Site site, HostTag tag) {}
}
