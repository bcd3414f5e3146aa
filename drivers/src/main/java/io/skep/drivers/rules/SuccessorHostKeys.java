package io.skep.drivers.rules;

import io.skep.drivers.host.BackingVm;
import io.skep.drivers.host.HostSpec;
import io.skep.drivers.support.SshSettings;
import io.skep.drivers.warning.HostWarnings;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.core.survey.Survey;
import io.skep.plans.core.survey.SurveyScope;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.provider.object.ProviderObject;
import io.skep.plans.remote.KnownHostsFile;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Traversal;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that skep will know the host key of each VM that a plan creates. Otherwise it would drain and destroy a machine, and then
 * reject its successor. It only warns where the user may have arranged for the key in a way that skep cannot see.
 */
public final class SuccessorHostKeys implements PlanCheck {
    /** Reads the known_hosts files of the hosts on VMs. */
    public static final Survey<?> SURVEY = Survey.ofRefresh(Certified.class, SuccessorHostKeys::findCertified);

    private static final int MAX_LISTED = 5;
    private static final List<String> KEY_SETTINGS = List.of("host_key", "host_fingerprint");
    private static final String WAYS =
            "In the driver block, set accept_new_host_key = true, or cloud_init, or a host_key"
                    + " that follows the VM. A @cert-authority line in known_hosts that covers the new machine works too.";

    /** The hosts for whose address their known_hosts file lists a certificate authority. */
    private record Certified(Set<Address> hosts) {}

    private static Optional<Certified> findCertified(ReadContext context, SurveyScope scope) throws RemoteException {
        Set<Address> certified = new HashSet<>();
        for (Map.Entry<Address, Entries> host :
                scope.desired().apply(Kinds.HOST).entrySet()) {
            if (BackingVm.of(host.getValue()).filter(vm -> !suppliesKey(vm)).isPresent()
                    && hasAuthority(context, HostSpec.Stored.of(host.getValue()).access())) {
                certified.add(host.getKey());
            }
        }
        return certified.isEmpty() ? Optional.empty() : Optional.of(new Certified(certified));
    }

    private static boolean hasAuthority(ReadContext context, Entries access) throws RemoteException {
        if (namesKey(access)) {
            return false;
        }
        SshSettings login = SshSettings.of(access);
        Path file = new LocalPaths(context.directory()).resolve(login.knownHosts());
        try {
            KnownHostsFile known = KnownHostsFile.read(file);
            // Any authority may cover a machine that has no address yet.
            return login
                    .address()
                    .map(address -> known.linesFor(address, login.portOrDefault()))
                    .orElse(known.lines())
                    .stream()
                    .anyMatch(line -> line.parseMarker() == KnownHostsFile.Marker.AUTHORITY);
        } catch (IOException e) {
            throw new RemoteException("cannot read " + file + ": " + e.getMessage(), false, e);
        }
    }

    @Override
    public List<Diagnostic> check(PlanContext context) {
        Set<Address> certified =
                context.survey(Certified.class).map(Certified::hosts).orElse(Set.of());
        List<Address> refused = new ArrayList<>();
        List<Address> doubtful = new ArrayList<>();
        List<Diagnostic> diagnostics = new ArrayList<>();
        for (Address host : context.desiredAddresses(Kinds.HOST)) {
            Entries spec = context.spec(host).orElse(Entries.NONE);
            Optional<BackingVm> vm = BackingVm.of(spec);
            List<Address> created =
                    vm.map(found -> newResources(context, host, found)).orElse(List.of());
            if (created.isEmpty() || certified.contains(host)) {
                continue;
            }
            Entries access = HostSpec.Stored.of(spec).access();
            if (suppliesKey(vm.orElseThrow())) {
                checkUserData(context, host, vm.orElseThrow(), created).ifPresent(diagnostics::add);
            } else if (!namesKey(access)) {
                if (created.stream().anyMatch(resource -> replacesForeign(context, resource))) {
                    refused.add(host);
                } else {
                    doubtful.add(host);
                }
            } else if (keepsLiteralKey(context, host, access, created)) {
                doubtful.add(host);
            }
        }
        if (!refused.isEmpty()) {
            diagnostics.add(Diagnostic.error(
                            "Host key of the new VM would be unknown",
                            "This plan replaces the VM of " + Wording.list(refused, MAX_LISTED)
                                    + ". A new VM has a new host key, which known_hosts cannot list yet, so skep would destroy"
                                    + " the machine and then reject its successor.")
                    .withHint(WAYS));
        }
        if (!doubtful.isEmpty()) {
            diagnostics.add(HostWarnings.HOST_KEY_UNKNOWN
                    .about(
                            doubtful,
                            "This plan creates a VM for " + Wording.list(doubtful, MAX_LISTED)
                                    + ". The apply stops there unless that VM starts with a host key that the driver block already trusts.")
                    .withHint(WAYS));
        }
        return diagnostics;
    }

    private static List<Address> newResources(PlanContext context, Address host, BackingVm vm) {
        return isCreated(context.change(host))
                ? vm.resources().stream()
                        .filter(resource -> isCreated(context.change(resource)))
                        .toList()
                : List.of();
    }

    private static boolean isCreated(Change change) {
        return change instanceof Change.Create || change instanceof Change.Replace;
    }

    private static boolean suppliesKey(BackingVm vm) {
        return vm.acceptsNewHostKey() || vm.cloudInit().isPresent();
    }

    private static boolean namesKey(Entries access) {
        return KEY_SETTINGS.stream().anyMatch(name -> !(access.get(name) instanceof Value.Nothing));
    }

    /** Returns whether the plan replaces an object that skep did not create. */
    private static boolean replacesForeign(PlanContext context, Address resource) {
        return context.change(resource) instanceof Change.Replace
                && ProviderObject.creationOf(context.storedOutputs(resource)).isEmpty();
    }

    /**
     * Returns whether a replaced host keeps the old machine's {@code host_key}, with no sign that the new VM gets that
     * key. Such a sign is a resource that both the host and the VM depend on, because the VM's user data probably
     * installs its key.
     */
    private static boolean keepsLiteralKey(PlanContext context, Address host, Entries access, List<Address> created) {
        if (!(context.change(host) instanceof Change.Replace replace)) {
            return false;
        }
        Entries formerAccess = HostSpec.Stored.of(replace.before()).access();
        boolean keyIsUnchanged = KEY_SETTINGS.stream()
                .allMatch(name -> !OpaqueValues.containsUnknown(access.get(name))
                        && access.get(name).equals(formerAccess.get(name)));
        boolean sharesSourceWithVm = context.dependencies(host).stream()
                .filter(source -> Kinds.isProviderResource(source.kind()) || source.is(Kinds.CLOUD_INIT))
                .filter(source -> !created.contains(source))
                .anyMatch(source -> dependOn(context, created, source));
        return keyIsUnchanged && !sharesSourceWithVm;
    }

    /** Returns the resource of a machine that uses the {@code cloud_init} itself, and not through another of its resources. */
    private static Optional<Address> userDataHolder(PlanContext context, BackingVm vm, Address cloudInit) {
        List<Address> users = vm.resources().stream()
                .filter(resource -> dependOn(context, List.of(resource), cloudInit))
                .toList();
        for (Address user : users) {
            if (users.stream().noneMatch(other -> dependOn(context, List.of(user), other))) {
                return Optional.of(user);
            }
        }
        return Optional.empty();
    }

    /**
     * Refuses to replace a machine without the part that holds its user data, such as the boot disk. That part would
     * keep the present host key, while skep expects the first key of the {@code cloud_init}.
     */
    private static Optional<Diagnostic> checkUserData(
            PlanContext context, Address host, BackingVm vm, List<Address> created) {
        Optional<Address> holder = vm.cloudInit().flatMap(cloudInit -> userDataHolder(context, vm, cloudInit));
        return holder.filter(resource -> !created.contains(resource) && context.change(host) instanceof Change.Replace)
                .map(resource -> Diagnostic.error(
                                "Host key of the new VM would be unknown",
                                "This plan replaces " + context.describe(host) + " with "
                                        + Wording.list(created, MAX_LISTED)
                                        + ", but not " + resource + ", which holds its user data. The machine would not"
                                        + " start with the key of its cloud_init.")
                        .withHint("Add -replace='" + resource + "'."));
    }

    /** Returns whether any of the resources depends on another, directly or not. */
    private static boolean dependOn(PlanContext context, List<Address> resources, Address dependency) {
        return resources.stream()
                .anyMatch(resource -> Traversal.from(context.dependencies(resource), context::dependencies)
                        .contains(dependency));
    }
}
