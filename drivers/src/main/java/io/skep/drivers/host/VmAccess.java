package io.skep.drivers.host;

import io.skep.drivers.ForeignHost;
import io.skep.drivers.Site;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.core.model.Deciding;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.provider.object.ProviderObject;
import io.skep.plans.provider.protocol.ValueSchema;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.FutureSecrets;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Completes the settings of a {@code driver "provider"} block with what only the state knows: the {@code id} of the machine, and
 * the login from its {@code cloud_init}. Settings without an {@code id} mean that the machine does not exist.
 */
public final class VmAccess {

    private static final List<String> LOGIN = List.of("user", "key", "host_key", "host_fingerprint", "known_hosts");
    private static final List<String> SHOWN = List.of("address", "private_address", "port", "user", "host_key");
    private static final int ID_LENGTH = 16;

    private VmAccess() {}

    /** Returns the settings at which the host's present machine answers, whatever the topology has in store for it. */
    static Entries forRefresh(ReadContext context, RefreshTarget target) throws InterruptedException {
        Entries stored = HostSpec.Stored.of(target.spec()).merged();
        Optional<BackingVm> desired = target.desired().flatMap(BackingVm::of);
        Optional<String> id = HostOutputs.of(target.outputs()).id();
        Address named = BackingVm.of(stored, Optional.empty()).resource();
        // A move renames the dependencies in the state, but not the resource in the spec.
        Stream<Address> dependencies = context.cache().get(RefreshTarget.Lookup.class).stream()
                .flatMap(lookup -> lookup.dependencies().getOrDefault(target.address(), new TreeSet<>()).stream());
        Optional<Address> vm = Stream.concat(Stream.of(named), dependencies)
                .filter(candidate -> idOf(context, candidate)
                        .filter(found -> id.isEmpty() || id.get().equals(found))
                        .isPresent())
                .filter(candidate -> id.isPresent() || candidate.equals(named))
                .findFirst();
        if (vm.isEmpty()) {
            return stored;
        }
        Entries configured = HostSpec.settingsForRefresh(target);
        // A new address may be one that the VM has already, or one that this plan gives to it or to its successor.
        boolean keepsStored = !vm.equals(desired.map(BackingVm::resource))
                || sensitiveSetting(configured).isPresent()
                || (id.isPresent() && !configured.equals(stored) && ChangedAddress.responds(context, target.address()));
        Entries settings = keepsStored ? stored : configured;
        boolean reachable = sensitiveSetting(settings).isEmpty() && hasAddress(settings);
        return reachable || id.isPresent()
                ? complete(context, vm.get(), settings, target.outputs()).orElse(stored)
                : stored;
    }

    /** Returns the settings of a host to import. Throws {@link ForeignHost} with the reason if they lead to no machine. */
    static Entries forImport(ReadContext context, RefreshTarget target) throws InterruptedException {
        Entries settings = forRefresh(context, target);
        if (HostOutputs.of(settings).id().isPresent()) {
            return settings;
        }
        Address vm = BackingVm.of(settings, Optional.empty()).resource();
        Optional<String> sensitive = sensitiveSetting(settings);
        if (idOf(context, vm).isEmpty()) {
            throw new ForeignHost("its machine, " + vm + ", is not in the state. Import that resource too");
        } else if (sensitive.isPresent()) {
            throw new ForeignHost("its " + sensitive.get() + " is sensitive. " + nonsensitiveAdvice());
        } else if (!hasAddress(settings)) {
            throw new ForeignHost("its address is empty or not known yet. Check that " + vm + " is running");
        }
        throw new ForeignHost("its machine did not boot with its cloud_init, which is new. Import the host with the"
                + " user and the keys that it has now, and add cloud_init afterward");
    }

    /** Returns the site of a step, in which passwords stay secret. */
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
                complete(context, vm.resource(), settings, context.outputs(host))
                        .orElseThrow(() -> new UserError(
                                vm.resource() + " or the cloud_init of " + host + " is not in the state.",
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
        return HostOutputs.of(settings)
                .address()
                .filter(address -> !address.isBlank())
                .isPresent();
    }

    private static Optional<Entries> complete(ReadContext context, Address vm, Entries settings, Entries outputs) {
        Optional<String> id = idOf(context, vm);
        Optional<Address> cloudInit = BackingVm.of(settings, Optional.empty()).cloudInit();
        Entries completed = settings;
        if (cloudInit.isPresent()) {
            // A machine keeps the login of its first boot, even if its cloud_init has changed since.
            Entries login = id.equals(HostOutputs.of(outputs).id()) ? outputs : context.outputs(cloudInit.get());
            if (login.entries().isEmpty()) {
                return Optional.empty();
            }
            for (String name : LOGIN) {
                completed = completed.with(name, login.get(name));
            }
        }
        Entries found = completed.with(BackingVm.FOUND_AT, Values.text(vm.toString()));
        return id.map(text -> found.with("id", Values.text(text)));
    }

    /** The VM's own ID will not do: it may be sensitive, an update may change it, and its successor may have the same. */
    private static Optional<String> idOf(ReadContext context, Address vm) {
        Entries outputs = context.outputs(vm);
        if (!Kinds.isProviderResource(vm.kind()) || !Deciding.hasObject(outputs)) {
            return Optional.empty();
        }
        Value identity = ProviderObject.creationOf(outputs)
                .<Value>map(Values::text)
                .orElseGet(() -> ValueSchema.part(
                        ProviderObject.in(outputs).orElseThrow().value(), "id"));
        return Optional.of(Sha256.hex(context.ownership().lineage() + vm.kind() + ValuePrinter.print(identity))
                .substring(0, ID_LENGTH));
    }
}
