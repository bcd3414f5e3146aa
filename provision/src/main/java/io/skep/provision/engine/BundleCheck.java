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
import io.skep.plans.text.value.Values;
import io.skep.provision.bundle.Architecture;
import io.skep.provision.bundle.Bundle;
import io.skep.provision.engine.installer.registry.BundledEngine;
import io.skep.provision.engine.installer.registry.EngineSources;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.facts.HostFacts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Whether the bundle that an engine needs is there, whole and for such a host: told while planning, before anything is changed. */
record BundleCheck(ReadContext window, Entries exact, Path file) {

    /** What is wanted, as the bundle says it, and what is wrong with that where anything of it is needed now. */
    static PinnedSpec pinned(ReadContext window, Resource wanted, RefreshTarget target, Observed seen) throws InterruptedException {
        Optional<String> file = BundledEngine.file(wanted.spec());
        if (file.isEmpty()) {
            return PinnedSpec.NOTHING;
        }
        Entries exact = BundledEngine.exactly(window.folder(), wanted.spec(), target.recorded());
        Entries said = Entries.NONE
                .with(BundledEngine.WORD, exact.get(BundledEngine.WORD))
                .with(EngineSpec.PRELOAD, exact.get(EngineSpec.PRELOAD));
        if (BundledEngine.known(exact) && there(exact, seen)) {
            return new PinnedSpec(said, List.of());
        }
        String told = wanted.address() + (wanted.place().isEmpty() ? "" : " (" + wanted.place() + ")");
        return new PinnedSpec(
                said,
                new BundleCheck(window, exact, window.folder().resolve(file.get()))
                                .problem(wanted.address().as("host"))
                                .map(problem -> Diagnostic.error("Bundle not usable", told + ": " + problem + ".")
                                        .withHint("skep bundle makes one where there is a network."))
                                .stream()
                                .toList());
    }

    private static boolean there(Entries exact, Observed seen) {
        return seen instanceof Observed.Present(Entries values, Entries _)
                && values.get(BundledEngine.WORD).equals(exact.get(BundledEngine.WORD))
                && Values.textsOf(values, EngineSpec.PRELOAD).containsAll(Values.textsOf(exact, EngineSpec.PRELOAD));
    }

    private Optional<String> problem(Address host) throws InterruptedException {
        try (Bundle bundle = Bundle.open(file)) {
            bundle.check();
            if (BundledEngine.installs(exact) && bundle.contents().engine().isEmpty()) {
                return Optional.of(file + " has images only, and no engine that could be installed");
            }
            return window.seen(host) instanceof Observed.Present
                    ? unfit(bundle.contents().architecture(), HostFacts.of(window.look(host)))
                    : Optional.empty();
        } catch (IOException broken) {
            return Optional.of(String.valueOf(broken.getMessage()));
        } catch (RemoteException silent) {
            // The look at the host says that it does not answer.
            return Optional.empty();
        }
    }

    private Optional<String> unfit(Architecture architecture, HostFacts facts) {
        Optional<Architecture> its = Architecture.ofKernel(facts.architecture());
        if (!facts.architecture().isEmpty() && !its.equals(Optional.of(architecture))) {
            return Optional.of(file + " is for " + architecture.word() + ", and the host is " + facts.architecture());
        }
        return BundledEngine.installs(exact) && EngineSources.find(facts, exact).isEmpty()
                ? Optional.of(EngineSources.unfit(facts, exact))
                : Optional.empty();
    }
}
