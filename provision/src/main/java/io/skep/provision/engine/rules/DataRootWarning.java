package io.skep.provision.engine.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanCheck;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.EngineType;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.spec.VersionNote.Topic;
import io.skep.provision.warning.EngineWarnings;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Warns if images will not be stored under {@code data_root}. An engine first installed as 29 or later leaves them to
 * the system's containerd, which has its own directory. Rootless engines and static binaries start their own containerd
 * under the data root. skep does not move the directory, because other programs may use the same containerd.
 */
public final class DataRootWarning implements PlanCheck {
    @Override
    public List<Diagnostic> check(PlanContext context) {
        List<Address> engines = context.desiredAddresses(EngineType.KIND).stream()
                .filter(engine -> setsDataRoot(context.change(engine)))
                .filter(engine -> context.spec(engine)
                        .filter(DataRootWarning::storesImagesElsewhere)
                        .isPresent())
                .toList();
        String hosts = engines.stream().map(Address::label).collect(Collectors.joining(", "));
        return engines.isEmpty()
                ? List.of()
                : List.of(EngineWarnings.IMAGES_OUTSIDE_DATA_ROOT
                        .about(
                                engines,
                                "On " + hosts + ", an engine first installed as 29 or later keeps"
                                        + " images and container layers in /var/lib/containerd.")
                        .withHint("For a new engine, set storage_driver = \"overlay2\" to keep them under data_root."
                                + " Otherwise set root in /etc/containerd/config.toml."));
    }

    private static boolean setsDataRoot(Change change) {
        return change instanceof Change.Create
                || change instanceof Change.Replace
                || (change instanceof Change.Update update
                        && update.differences().stream()
                                .anyMatch(difference -> difference.path().equals("data_root")));
    }

    /**
     * Returns whether an engine with this spec keeps its images in containerd's directory instead
     * of its {@code data_root}. If the spec sets no version, Docker's packages and install scripts
     * are assumed to install 29 or later, and a distribution's package is not.
     */
    static boolean storesImagesElsewhere(Entries spec) {
        EngineSpec engine = EngineSpec.of(spec);
        if (!engine.dataRoot().isSet() || engine.isRootless() || engine.comesFrom(EngineSource.ARCHIVE)) {
            return false;
        }
        boolean classicDriver = engine.storageDriver()
                .known()
                .filter(driver -> !driver.equals("overlayfs"))
                .isPresent();
        boolean recent = engine.version()
                .known()
                .map(Topic.CONTAINERD_STORE::covers)
                .orElse(engine.comesFrom(EngineSource.DOCKER) || engine.comesFrom(EngineSource.SCRIPT));
        // An explicit containerd-snapshotter feature overrides the default for the version and
        // driver.
        return engine.knownOptions()
                .known()
                .features()
                .known()
                .containerdSnapshotter()
                .known()
                .orElse(recent && !classicDriver);
    }
}
