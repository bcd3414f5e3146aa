package io.skep.cli.machine.host.engine;

import io.skep.plans.failure.UserError;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.registry.EngineSources;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.facts.HostFacts;
import java.util.List;
import java.util.Optional;

/**
 * The engine version that a machine was last upgraded to.
 *
 * @param version the version, or empty if the machine was never upgraded and any version is acceptable
 * @param source the package source as written in an {@code engine} block, or empty for the default
 */
public record DesiredEngine(String version, String source) {
    private static final String DOCKER_SOURCE = EngineSource.DOCKER.keyword();

    /** Parses the text that {@link #format} returns. */
    public static DesiredEngine parse(String text) {
        String[] parts = text.split(" ", 2);
        return new DesiredEngine(parts[0], parts.length == 2 ? parts[1] : "");
    }

    /** Returns the text that is saved in the machine's directory: the version and the source, separated by a space. */
    public String format() {
        return (version + " " + source).strip();
    }

    /**
     * Returns the latest version from the package source that the host's engine was installed from. The source matters
     * because Docker Machine always installed Docker's own packages, which cannot be upgraded with the distribution's
     * packages.
     *
     * @param host the host's name, for messages
     * @param operationId the ID of the remote operation, which must be unique for each call
     */
    public static DesiredEngine latest(String host, Connection connection, String operationId)
            throws RemoteException, InterruptedException {
        HostFacts facts = HostFacts.of(connection);
        Optional<EngineInstaller> defaultInstaller = EngineSources.find(facts, EngineSpec.NONE);

        Optional<EngineInstaller> dockerInstaller = EngineSources.find(facts, EngineSpec.NONE, EngineSource.DOCKER);
        boolean fromDocker = dockerInstaller.isPresent()
                && !isInstalledBy(defaultInstaller, connection)
                && isInstalledBy(dockerInstaller, connection);
        EngineInstaller installer =
                fromDocker ? dockerInstaller.orElseThrow() : EngineSources.require(host, facts, EngineSpec.NONE);
        CommandResult update = connection.runDetached(operationId, installer.prepare(facts, true), _ -> {});
        List<String> versions = installer.parseVersions(
                connection.query(installer.listVersions()).stdout());
        if (versions.isEmpty()) {
            String lastLine =
                    update.stdout().lines().reduce("", (_, line) -> line).strip();
            throw new UserError(host + ": Docker Engine is not available from " + installer.source()
                    + (update.isSuccess() ? "" : ". Updating the package index failed: " + lastLine));
        }
        return new DesiredEngine(versions.getFirst(), fromDocker ? DOCKER_SOURCE : "");
    }

    private static boolean isInstalledBy(Optional<EngineInstaller> installer, Connection connection)
            throws RemoteException, InterruptedException {
        return installer.isPresent()
                && connection.query(installer.get().checkOrigin()).isSuccess();
    }
}
