package io.skep.provision.engine.rules;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.provision.engine.EngineSurvey;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.store.ImageStore;
import java.util.List;
import java.util.Optional;

/** Warns of the engines that will use containerd's image store, which ignores {@code data_root} and {@code storage_opts}. */
public final class ImageStoreWarnings implements PlanCheck {

    @Override
    public List<Diagnostic> check(PlanContext context) {
        return context.desiredAddresses(Kinds.ENGINE).stream()
                .flatMap(engine -> warnings(PlannedVersions.of(context, engine)).stream())
                .toList();
    }

    private static List<Diagnostic> warnings(PlannedVersions planned) {
        Address engine = planned.engine();
        EngineSpec spec = planned.spec();
        Optional<EngineSurvey.Reading> reading = planned.readingOfSameMachine();
        Optional<EngineStatus.Running> inContainerdsStore =
                reading.flatMap(found -> found.status().daemon()).filter(EngineStatus.Running::usesContainerdStore);
        // On another data root, skep selects the classic store.
        boolean staysThere = inContainerdsStore.isPresent()
                && planned.context().differences(engine).stream()
                        .noneMatch(difference -> difference.path().equals("data_root"));
        boolean usesContainerdsStore = ImageStore.chosenIn(spec)
                .or(() -> reading.flatMap(found -> ImageStore.chosenIn(found.daemonJson())))
                .orElse(staysThere);
        if (!usesContainerdsStore) {
            return List.of();
        }
        Optional<String> containerdRoot = inContainerdsStore.isPresent()
                ? inContainerdsStore.get().containerdRoot()
                : Optional.of(ImageStore.CONTAINERD_ROOT).filter(_ -> ImageStore.usesSystemsContainerd(spec));
        return ImageStore.warningsOfContainerdsStore(engine, spec, containerdRoot);
    }
}
