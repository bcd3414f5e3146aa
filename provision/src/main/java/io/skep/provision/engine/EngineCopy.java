package io.skep.provision.engine;

import io.skep.plans.rehearsal.CopyContext;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.engine.spec.EngineSpec;
import java.util.function.Consumer;

/** Adapts an engine's spec for a rehearsal or a test. */
final class EngineCopy {

    private EngineCopy() {}

    /** Removes what a lab host cannot honor, and what would reach a real system, such as a log collector. */
    static Entries forLab(Entries real, CopyContext copy) {
        boolean isLab = copy.hasDriver(copy.address().host(), "lab");
        EngineSpec engine = EngineSpec.of(real);
        Entries spec = copy.withLocalLogs(real, engine.logDriver(), "log_driver", "log_opts");
        spec = copy.removeWithin(spec, "tls", "Engines listen on the copy's own addresses.", "listen");
        spec = copy.remove(spec, "Engines use no proxy and no environment variables.", "proxy", "environment");
        if (engine.comesFrom(EngineSource.SCRIPT)
                || (!isLab && !engine.comesFrom(EngineSource.DOCKER) && !engine.comesFrom(EngineSource.ARCHIVE))) {
            spec = copy.remove(
                    spec,
                    "Engines are Debian's, whatever their configured source and version.",
                    "source",
                    "version",
                    "script",
                    "bundle");
        }
        return isLab
                ? spec
                : copy.remove(
                        spec,
                        "Engines have the default storage and users.",
                        "storage_driver",
                        "storage_opts",
                        "data_root",
                        "users",
                        "rootless");
    }

    /** Installs from packages instead of a bundle, which is a local file that may not exist where the tests run. */
    static Entries forSandbox(Entries spec, Consumer<String> emptyArchive) {
        EngineSpec engine = EngineSpec.of(spec);
        engine.preload().forEach(emptyArchive);
        Entries stripped = spec.with("bundle", Value.NOTHING);
        return engine.comesFrom(EngineSource.BUNDLE) ? stripped.with("source", Value.NOTHING) : stripped;
    }
}
