package io.skep.provision.engine;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.PinnedSpec;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.bundle.Architecture;
import io.skep.provision.bundle.Bundle;
import io.skep.provision.engine.installer.registry.BundledEngine;
import io.skep.provision.engine.installer.registry.EngineSources;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.facts.HostFacts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Checks that the bundle an engine needs exists, is intact and suits the host. The check runs
 * during planning, before anything is changed.
 *
 * @param pinned the engine's spec, expanded with the bundle's contents
 * @param file the bundle
 */
record BundleCheck(ReadContext context, EngineSpec pinned, Path file) {

    /**
     * Returns the {@code bundle} and {@code preload} attributes, expanded with the bundle's contents so that the plan
     * fixes what is installed. The result includes an error if the host still needs something from the bundle and the
     * bundle is unusable.
     */
    static PinnedSpec pin(ReadContext context, Resource desired, RefreshTarget target, Observed observed)
            throws InterruptedException {
        Optional<String> file = EngineSpec.of(desired.spec()).bundled().file().known();
        if (file.isEmpty()) {
            return PinnedSpec.NONE;
        }
        Entries pinnedSpec = BundledEngine.expand(context.directory(), desired.spec(), target.stored());
        Entries pinnedAttributes = Entries.NONE
                .with(BundledEngine.BUNDLE_KEY, pinnedSpec.get(BundledEngine.BUNDLE_KEY))
                .with(EngineSpec.PRELOAD, pinnedSpec.get(EngineSpec.PRELOAD));
        EngineSpec pinned = EngineSpec.of(pinnedSpec);
        // If the host already has everything from the bundle, the file is not needed and is not
        // checked.
        if (BundledEngine.isExpanded(pinned)
                && observed instanceof Observed.Present(Entries values, Entries _)
                && isInstalled(pinned, EngineSpec.of(values))) {
            return new PinnedSpec(pinnedAttributes, List.of());
        }
        String subject = desired.address() + (desired.location().isEmpty() ? "" : " (" + desired.location() + ")");
        return new PinnedSpec(
                pinnedAttributes,
                new BundleCheck(context, pinned, context.directory().resolve(file.get()))
                                .findProblem(desired.address().host())
                                .map(
                                        problem -> Diagnostic.error("Unusable bundle", subject + ": " + problem + ".")
                                                .withHint(
                                                        "Run `skep bundle` on a machine with network access to create a bundle."))
                                .stream()
                                .toList());
    }

    private static boolean isInstalled(EngineSpec pinned, EngineSpec observed) {
        return observed.bundle().equals(pinned.bundle())
                && observed.preload().known().containsAll(pinned.preload().known());
    }

    private Optional<String> findProblem(Address host) throws InterruptedException {
        try (Bundle bundle = Bundle.open(file)) {
            bundle.verify();
            if (pinned.comesFrom(EngineSource.BUNDLE)
                    && bundle.manifest().engine().isEmpty()) {
                return Optional.of(file + " contains only images and no Docker Engine to install");
            }
            return context.observed(host) instanceof Observed.Present
                    ? findIncompatibility(bundle.manifest().architecture(), HostFacts.of(context.connectReadOnly(host)))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        } catch (RemoteException e) {
            // The refresh of the host already reports that it is unreachable.
            return Optional.empty();
        }
    }

    private Optional<String> findIncompatibility(Architecture architecture, HostFacts facts) {
        Optional<Architecture> hostArchitecture = Architecture.ofKernel(facts.architecture());
        if (!facts.architecture().isEmpty() && !hostArchitecture.equals(Optional.of(architecture))) {
            return Optional.of(file + " was built for " + architecture.dockerName()
                    + ", but the host's architecture is " + facts.architecture());
        }
        return pinned.comesFrom(EngineSource.BUNDLE)
                        && EngineSources.find(facts, pinned).isEmpty()
                ? Optional.of(EngineSources.unsupportedReason(facts, pinned))
                : Optional.empty();
    }
}
