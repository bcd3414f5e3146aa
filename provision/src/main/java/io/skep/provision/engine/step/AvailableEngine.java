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
 * What an installer has for a host.
 *
 * @param wanted version; empty where any will do
 * @param prepared what came of {@link EngineInstaller#prepare}
 * @param printed by {@link EngineInstaller#offer} after it
 */
public record AvailableEngine(EngineInstaller installer, Optional<String> wanted, CommandResult prepared, String printed) {

    /** Prepares the host and asks what there is; {@code anew} as for {@link EngineInstaller#prepare}. */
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

    /** Whether all that is needed is there. */
    public boolean whole() {
        return prepared.ok() && !versions().isEmpty() && (wanted.isEmpty() || exact().isPresent());
    }

    /** The version that is installed; empty where there is none. */
    Optional<String> next() {
        return exact().or(() -> versions().stream().findFirst());
    }

    Command installation() {
        return installer.install(exact(), printed);
    }

    /** Downloads the packages, if the installer can. Other failures than of the download itself are left to the installation, which releases holds first. */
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

    /** Fails where there is nothing to install, with what there is. */
    public void check(String host) {
        if (!prepared.ok() && !installer.renewable()) {
            throw new UserError(
                    host + ": Docker Engine could not be installed: " + InstallEngine.complaints(prepared.out()));
        }
        String trouble = prepared.ok()
                ? ""
                : ". Fetching the lists of packages failed: " + InstallEngine.complaints(prepared.out());
        if (versions().isEmpty()) {
            throw new UserError(host + ": there is no Docker Engine in " + installer.source() + trouble);
        }
        if (wanted.isPresent() && exact().isEmpty()) {
            throw new UserError(host + ": there is no Docker Engine " + wanted.get() + " in " + installer.source()
                    + "; there is " + String.join(", ", versions()) + trouble);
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
