package io.skep.drivers.host;

import io.skep.drivers.ForeignHost;
import io.skep.drivers.Site;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.schema.MaybeKnown;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.FutureSecrets;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Optional;

/**
 * Completes the settings of a {@code driver "provider"} block with what only the state knows: the {@code id} of the machine, and
 * the login from its {@code cloud_init}. Settings without an {@code id} mean that the machine does not exist.
 */
public final class VmAccess {

    /** The settings that a {@code cloud_init} supplies. */
    private static final List<String> LOGIN = List.of("user", "key", "host_key", "host_fingerprint", "known_hosts");
    /**
     * The settings that become outputs of the host. Plans and states show them, so they must not be
     * sensitive.
     */
    private static final List<String> SHOWN = List.of("address", "private_address", "port", "user", "host_key");

    /**
     * The output that remembers the previous SSH key file after the topology has named a different one. The new file
     * may be the same key at another path, as on another user's computer. But it may also be a new key that only the
     * machine's replacement will accept, and then skep still needs the previous file to log in.
     */
    static final String FORMER_KEY = "former_key";

    private static final SpecReader<Addressing> ADDRESSING = SpecReader.of(Addressing.class);

    private record Addressing(MaybeKnown<String> id, MaybeKnown<String> address) {}

    private VmAccess() {}

    /**
     * Returns the settings that reach the host's current machine, even if the topology is about to change or replace
     * it.
     */
    static Entries forRefresh(ReadContext context, RefreshTarget target) throws InterruptedException {
        Entries stored = HostSpec.Stored.of(target.spec()).merged();
        Optional<BackingVm> desired = target.desired().flatMap(BackingVm::of);
        boolean hasStoredId = HostOutputs.of(target.outputs()).id().isPresent();
        Optional<VmIdentity> vm = VmIdentity.find(context, target, BackingVm.of(stored, Optional.empty()));
        if (vm.isEmpty()) {
            return stored;
        }
        Entries configured = HostSpec.settingsForRefresh(target);
        Optional<Value> formerKey = formerKeyInUse(context, target);
        // The stored settings win over the configured ones in three cases: the topology names
        // another VM, a configured setting in SHOWN is sensitive, or the host still responds with
        // the stored settings. In the last case, a newly configured address may work only after
        // this plan has updated or replaced the VM.
        boolean keepsStored = !vm.map(VmIdentity::resource).equals(desired.map(BackingVm::resource))
                || sensitiveSetting(configured).isPresent()
                || (hasStoredId && !configured.equals(stored) && ChangedAddress.responds(context, target.address()));
        Entries settings = formerKey.map(key -> stored.with("key", key)).orElse(keepsStored ? stored : configured);
        boolean reachable = sensitiveSetting(settings).isEmpty() && hasAddress(settings);
        return reachable || hasStoredId
                ? complete(context, vm.get(), settings, target.outputs()).orElse(stored)
                : stored;
    }

    /** Returns the {@link #FORMER_KEY} if the machine accepts that key and rejects the current key. */
    private static Optional<Value> formerKeyInUse(ReadContext context, RefreshTarget target)
            throws InterruptedException {
        Value former = target.outputs().get(FORMER_KEY);
        if (former instanceof Value.Nothing) {
            return Optional.empty();
        }
        Value present = HostSpec.Stored.of(target.spec()).access().get("key");
        return !admits(context, target.address(), target.outputs().with("key", present))
                        && admits(context, target.address(), target.outputs().with("key", former))
                ? Optional.of(former)
                : Optional.empty();
    }

    /** Returns whether skep can log in to the host as these outputs describe it. */
    static boolean admits(ReadContext context, Address host, Entries outputs) throws InterruptedException {
        try {
            context.connectReadOnly(host, outputs);
            return true;
        } catch (RemoteException _) {
            return false;
        }
    }

    /** Returns the settings of a host to import. Throws {@link ForeignHost} with the reason if they lead to no machine. */
    static Entries forImport(ReadContext context, RefreshTarget target) throws InterruptedException {
        Entries settings = forRefresh(context, target);
        if (ADDRESSING.read(settings).id().known().isPresent()) {
            return settings;
        }
        BackingVm vm = BackingVm.of(settings, Optional.empty());
        Optional<String> sensitive = sensitiveSetting(settings);
        Optional<Address> missing = vm.resources().stream()
                .filter(resource -> VmIdentity.idOf(context, resource).isEmpty())
                .findFirst();
        if (missing.isPresent()) {
            throw new ForeignHost("its machine, " + missing.get() + ", is not in the state. Import that resource too");
        } else if (sensitive.isPresent()) {
            throw new ForeignHost("its " + sensitive.get() + " is sensitive. " + nonsensitiveAdvice());
        } else if (!hasAddress(settings)) {
            throw new ForeignHost("its address is empty or not known yet. Check that " + vm.resource() + " is running");
        }
        throw new ForeignHost("its machine did not boot with its cloud_init, which is new. Import the host with the"
                + " user and the keys that it has now, and add cloud_init afterward");
    }

    /**
     * Returns the site for a step, with the completed settings. Passwords in them are not revealed.
     */
    static Site forApply(ApplyContext context, Address host, Entries planned) {
        Entries settings = context.resolveDeferred(planned);
        BackingVm vm = BackingVm.of(settings, Optional.empty());
        Optional<Diagnostic> sensitive = checkSensitive(host.toString(), settings);
        if (sensitive.isPresent()) {
            throw new UserError(sensitive.get().detail(), NextStep.manual(nonsensitiveAdvice()));
        }
        if (!hasAddress(settings)) {
            throw new UserError(
                    "The address of " + host + " is empty, although " + vm.resource() + " has been applied.",
                    NextStep.manual(
                            "Check that the VM is running, and that address reads an attribute that its provider fills in."));
        }
        return Site.adopting(
                context,
                VmIdentity.of(context, vm, context.outputs(host))
                        .flatMap(identity -> complete(context, identity, settings, context.outputs(host)))
                        .orElseThrow(() -> new UserError(
                                vm.resource() + ", one of its parts or the cloud_init of " + host
                                        + " is not in the state.",
                                NextStep.skep("apply"))));
    }

    /** Returns an error if a setting that becomes an output of the host has turned out to be sensitive. */
    public static Optional<Diagnostic> checkSensitive(String subject, Entries settings) {
        return sensitiveSetting(settings)
                .map(name -> Diagnostic.error(
                                "Sensitive value not allowed",
                                "The " + name + " of " + subject
                                        + " cannot be sensitive, because plans and states show it. Everything"
                                        + " that a provider computes for a resource is sensitive if its block is given a secret.")
                        .withHint(nonsensitiveAdvice()));
    }

    private static String nonsensitiveAdvice() {
        return "If the value is no secret, wrap it in nonsensitive(...).";
    }

    private static Optional<String> sensitiveSetting(Entries settings) {
        return SHOWN.stream()
                .filter(name ->
                        OpaqueValues.containsSecret(settings.get(name)) || FutureSecrets.usesMarked(settings.get(name)))
                .findFirst();
    }

    private static boolean hasAddress(Entries settings) {
        return ADDRESSING
                .read(settings)
                .address()
                .known()
                .filter(address -> !address.isBlank())
                .isPresent();
    }

    /**
     * Returns the settings with the VM's identity and the login from its {@code cloud_init}.
     * Returns empty if the host has a {@code cloud_init} whose outputs are not in the state.
     */
    private static Optional<Entries> complete(ReadContext context, VmIdentity vm, Entries settings, Entries outputs) {
        Optional<Address> cloudInit = BackingVm.of(settings, Optional.empty()).cloudInit();
        Entries completed = settings;
        if (cloudInit.isPresent()) {
            // A machine keeps the login of its first boot, even if its cloud_init has changed since.
            Entries login = HostOutputs.of(outputs).id().equals(Optional.of(vm.id()))
                    ? outputs
                    : context.outputs(cloudInit.get());
            if (login.entries().isEmpty()) {
                return Optional.empty();
            }
            for (String name : LOGIN) {
                completed = completed.with(name, login.get(name));
            }
        }
        return Optional.of(vm.addTo(completed, outputs));
    }
}
