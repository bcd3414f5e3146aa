package io.skep.provision.engine.step;

import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.engine.daemon.EngineHost;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.facts.HostFacts;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The engine versions that an installer offers for a host.
 *
 * @param wanted the version constraint, or empty if any version is acceptable
 * @param prepared the result of {@link EngineInstaller#prepare}
 * @param printed the output of {@link EngineInstaller#offer}, run afterwards
 */
public record AvailableEngine(EngineInstaller installer, Optional<String> wanted, CommandResult prepared, String printed) {

    /**
     * Prepares the host and lists the available versions.
     *
     * @param anew whether to force an update of the package index, see {@link EngineInstaller#prepare}
     */
    public static AvailableEngine of(
            EngineHost host, EngineInstaller installer, HostFacts facts, Optional<String> wanted, boolean anew)
            throws RemoteException, InterruptedException {
        CommandResult prepared = InstallEngine.detached(host, anew ? "lists-anew" : "lists", installer.prepare(facts, anew));
        return new AvailableEngine(
                installer,
                wanted,
                prepared,
                host.connection().look(installer.offer()).out());
    }

    /** Returns whether the preparation succeeded and a suitable version is available. */
    public boolean whole() {
        return prepared.ok() && !versions().isEmpty() && (wanted.isEmpty() || exact().isPresent());
    }

    /** Returns the version that would be installed, or empty if none is available. */
    Optional<String> next() {
        return exact().or(() -> versions().stream().findFirst());
    }

    Command installation() {
        return installer.install(exact(), printed);
    }

    /**
     * Downloads the packages if the installer supports that, and returns the error if the download fails. Other errors
     * are left to the installation, which releases package holds first.
     */
    Optional<String> downloadFailure(EngineHost host, String id) throws RemoteException, InterruptedException {
        Optional<Command> download = installer.download(exact(), printed);
        if (download.isEmpty()) {
            return Optional.empty();
        }
        CommandResult output = InstallEngine.detached(host, id, download.get());
        boolean failed = !output.ok()
                && Stream.of("Failed to fetch", "enough free space", "No space left")
                        .anyMatch(output.out()::contains);
        return failed ? Optional.of(InstallEngine.complaints(output.out())) : Optional.empty();
    }

    /** Fails if no suitable version can be installed. The error lists the available versions. */
    public void check(String host) {
        if (!prepared.ok() && !installer.renewable()) {
            throw new UserError(
                    host + ": Docker Engine could not be installed: " + InstallEngine.complaints(prepared.out()));
        }
        String trouble = prepared.ok()
                ? ""
                : ". Updating the package index failed: " + InstallEngine.complaints(prepared.out());
        if (versions().isEmpty()) {
            throw new UserError(host + ": Docker Engine is not available from " + installer.source() + trouble);
        }
        if (wanted.isPresent() && exact().isEmpty()) {
            throw new UserError(host + ": Docker Engine " + wanted.get() + " is not available from " + installer.source() + ". Available versions: " + String.join(", ", versions()) + trouble);
        }
    }

    private List<String> versions() {
        return installer.versions(printed);
    }

    private Optional<String> exact() {
        return wanted.flatMap(asked ->
                versions().stream().filter(each -> installer.fits(asked, each)).findFirst());
    }
}
