package io.skep.cli.context;

import io.skep.plans.core.config.ProviderCatalog;
import io.skep.plans.core.config.load.TopologyReader;
import io.skep.plans.core.format.PinPolicy;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.fetch.ModuleInstaller;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.provider.install.ProviderInstaller;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The work of {@code skep init} beside a topology, for a command that has just written one. */
public final class TopologyInstallation {

    private TopologyInstallation() {}

    /**
     * Installs the modules and providers of the topology, and keeps what the lock files pin.
     *
     * @throws UserError if the topology cannot be read, or something cannot be installed
     */
    public static void run(SkepCommand skep, Consumer<String> progress) {
        Diagnostics problems = new Diagnostics();
        TopologyReader reader =
                new TopologyReader(skep.context().components().get().blocks(), skep.environment(), problems);
        if (new ModuleInstaller(skep.directory(), skep.environment(), PinPolicy.KEEP, progress)
                .install(reader)
                .isEmpty()) {
            throw new UserError(
                    problems.list().stream()
                            .filter(Diagnostic::isError)
                            .map(error -> "\n" + error)
                            .collect(Collectors.joining("", "Cannot install the modules and providers.", "")),
                    NextStep.skep("init"));
        }
        new ProviderInstaller(skep.directory(), skep.environment(), PinPolicy.KEEP, progress)
                .install(providersOf(reader));
    }

    /** Returns the version constraints of the providers that must be installed, by source. */
    public static SortedMap<String, List<String>> providersOf(TopologyReader reader) {
        SortedMap<String, List<String>> required = new TreeMap<>(reader.requiredProviders());
        required.remove(ProviderCatalog.BUILT_IN);
        return required;
    }
}
