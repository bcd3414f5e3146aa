package io.skep.provision.engine.step;

import static io.skep.plans.warning.ProgressWarnings.HOST_STEP_INCOMPLETE;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.daemon.EngineHost;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.PackageScript;
import io.skep.provision.engine.installer.registry.EngineSources;
import io.skep.provision.engine.spec.EngineSpec;
import java.util.List;

/**
 * Installs the buildx plugin on a host before it builds an image, so that the build can use
 * BuildKit. The plugin comes from the same package source as the host's engine. A failure is only a
 * warning: the legacy builder can build many Dockerfiles, and the build itself refuses one that
 * needs BuildKit.
 *
 * @param address the image that is built
 * @param host the host that builds it
 */
public record InstallBuildx(Address address, Address host) implements Step.Harmless {
    /**
     * Succeeds if {@code docker build} can use BuildKit. Up to 20.10, the CLI has its own BuildKit
     * client. Later versions need the buildx plugin.
     */
    static final Command HAS_BUILDKIT =
            Command.readOnly("sh", "-c", "DOCKER_BUILDKIT=1 docker build --help 2>&1 | grep -q -e --secret");

    /**
     * Returns the steps to run before a host builds an image. There are none if the engine's source
     * has no package repository that could provide buildx.
     */
    public static List<Step> before(Address image, Address host, Entries engine) {
        return switch (EngineSpec.of(engine).sourceOrDefault()) {
            case DISTRIBUTION, DOCKER, SCRIPT -> List.of(new InstallBuildx(image, host));
            case ARCHIVE, BUNDLE, NONE -> List.of();
        };
    }

    @Override
    public Address target() {
        return host;
    }

    @Override
    public String title() {
        return "Install buildx on " + host.label() + " if it is missing";
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        EngineHost builder = EngineHost.of(context, host.engine());
        if (builder.connection().query(HAS_BUILDKIT).isSuccess()) {
            return Entries.NONE;
        }
        String reason = "its engine is not from a package source that skep knows";
        // Use the source of the installed engine, not the configured one. If the plan changes the
        // engine's source, the build runs before that change.
        for (EngineInstaller installer : EngineSources.candidates(builder.facts(), EngineSpec.NONE)) {
            if (installer instanceof EngineInstaller.WithBuildx source
                    && builder.connection().query(installer.checkOrigin()).isSuccess()) {
                CommandResult result = builder.runDetached("buildx", source.installBuildx());
                if (builder.connection().query(HAS_BUILDKIT).isSuccess()) {
                    return Entries.NONE;
                }
                reason = "buildx cannot be installed from " + installer.source() + ": "
                        + PackageScript.summarizeErrors(result.stdout());
                break;
            }
        }
        context.warnNow(HOST_STEP_INCOMPLETE, builder.name() + " has only Docker's legacy builder, because " + reason);
        return Entries.NONE;
    }
}
