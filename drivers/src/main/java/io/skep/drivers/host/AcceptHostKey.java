package io.skep.drivers.host;

import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.registry.Drivers;
import io.skep.drivers.support.SshSettings;
import io.skep.drivers.support.VmReference;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.provider.object.ProviderObject;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The step that trusts the SSH host key of a VM that skep has just created, for {@code accept_new_host_key = true}.
 *
 * <p>It is the host's first step. Once the host has an ID in the state, the step is done, and skep accepts no other key
 * for that machine.
 */
public record AcceptHostKey(Address address, String name, Entries settings)
        implements Step.Harmless, Step.OnResource, Step.Interruptible {

    /** Returns the step for a host that the plan creates, if it accepts new keys and its machine is new. */
    static Optional<Step> planFor(Address host, Entries after, PlanContext context) {
        HostSpec spec = HostSpec.of(host, after);
        return BackingVm.of(after)
                .filter(vm -> vm.acceptsNewHostKey() && isNew(host, vm, context))
                .map(_ -> new AcceptHostKey(host, spec.name(), spec.settings()));
    }

    /** Returns whether skep itself creates the host's machine, and has not connected to it yet. */
    private static boolean isNew(Address host, BackingVm vm, PlanContext context) {
        Predicate<Address> isCreatedBySkep = resource -> context.change(resource) instanceof Change.Create
                || context.change(resource) instanceof Change.Replace
                || ProviderObject.creationOf(context.storedOutputs(resource)).isPresent();
        if (!context.isStored(host)) {
            boolean hasEngine =
                    context.isStored(host.engine()) || context.observed(host.engine()) instanceof Observed.Present;
            // Every resource must be skep's, because a new disk does not make an imported VM new.
            return !hasEngine && vm.resources().stream().allMatch(isCreatedBySkep);
        }
        boolean hasAcceptedKey = context.change(host) instanceof Change.Create create
                && create.resumed()
                && HostOutputs.of(context.storedOutputs(host)).id().isPresent();
        return !hasAcceptedKey && vm.resources().stream().anyMatch(isCreatedBySkep);
    }

    /** Returns whether this step has started and not finished. */
    static boolean isUnfinished(RefreshTarget host) {
        return HostOutputs.of(host.outputs()).id().isEmpty()
                && host.stored()
                        .flatMap(BackingVm::of)
                        .filter(BackingVm::acceptsNewHostKey)
                        .isPresent();
    }

    /**
     * Returns the outputs that the driver reported, with the keys that are trusted for the same machine. An accepted key holds
     * until the topology names a key in its place.
     */
    static Entries keepTrust(Site site, String driver, Entries reported, Entries stored) {
        Entries kept = HostKeyStage.keepTrust(reported, stored);
        if (!driver.equals(VmReference.DRIVER)) {
            return kept;
        }
        SshSettings login = SshSettings.of(site.settings());
        boolean topologyNamesKey = login.hostKey().or(login::hostFingerprint).isPresent()
                && !BackingVm.of(site.settings(), Optional.empty()).acceptsNewHostKey();
        HostKeyStage stage = HostKeyStage.of(kept);
        if (topologyNamesKey) {
            return stage == HostKeyStage.ACCEPTED ? HostKeyStage.reset(reported) : kept;
        }
        if (stage != HostKeyStage.FIRST) {
            return kept;
        }
        // The step also saves the key in a local file, which may have it although the state does not.
        LocalHostKeys localKeys = new LocalHostKeys(site.directory(), site.dataDirectory());
        return localKeys
                .accepted(kept)
                .map(key -> HostKeyStage.accepted(kept, key))
                .orElse(kept);
    }

    @Override
    public String title() {
        return "Accept the SSH host key of the new machine of " + name;
    }

    @Override
    @WithoutEffect("this driver only finds the machine that a provider has created")
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Site site = VmAccess.forApply(context, address, settings);
        Found host = Drivers.named(VmReference.DRIVER).create(site, new HostTag(context.ownership(), address, name));
        Entries outputs =
                keepTrust(site, VmReference.DRIVER, HostType.outputsOf(site, name, host), context.outputs(address));
        if (HostKeyStage.of(outputs) != HostKeyStage.FIRST) {
            return outputs;
        }
        String key = context.learnHostKey(address, Entries.NONE.updatedWith(outputs));
        new LocalHostKeys(context.directory(), context.dataDirectory()).saveAccepted(outputs, key);
        context.progress("Trusting " + key);
        return HostKeyStage.accepted(outputs, key);
    }
}
