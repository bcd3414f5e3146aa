package io.skep.provision.engine.step.prepare;

import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.engine.cache.PackageDelivery;
import io.skep.provision.engine.daemon.EngineHost;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.PackageScript;
import io.skep.provision.facts.HostFacts;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The engine versions that an installer offers for a host.
 *
 * @param constraint the version constraint, or empty if any version is acceptable
 * @param prepareResult the result of {@link EngineInstaller#prepare}
 * @param listing the output of {@link EngineInstaller#listVersions}, run afterwards
 */
public record AvailableVersions(
        EngineInstaller installer, Optional<String> constraint, CommandResult prepareResult, String listing) {

    /**
     * Prepares the host and lists the available versions.
     *
     * @param forceUpdate whether to force an update of the package index, see {@link EngineInstaller#prepare}
     */
    public static AvailableVersions query(
            EngineHost host,
            EngineInstaller installer,
            HostFacts facts,
            Optional<String> constraint,
            boolean forceUpdate)
            throws RemoteException, InterruptedException {
        CommandResult prepareResult =
                host.runDetached(forceUpdate ? "lists-anew" : "lists", installer.prepare(facts, forceUpdate));
        return new AvailableVersions(
                installer,
                constraint,
                prepareResult,
                host.connection().query(installer.listVersions()).stdout());
    }

    /** Returns whether the preparation succeeded and a suitable version is available. */
    public boolean isInstallable() {
        return prepareResult.isSuccess()
                && !versions().isEmpty()
                && (constraint.isEmpty() || matchingVersion().isPresent());
    }

    /** Returns the version that would be installed, or empty if none is available. */
    public Optional<String> versionToInstall() {
        return matchingVersion().or(() -> versions().stream().findFirst());
    }

    public Command installCommand() {
        return installer.install(matchingVersion(), listing);
    }

    /** Copies the packages from skep's cache to the host, if that is possible and faster than a download. */
    public void deliverFromCache(EngineHost host, String id) throws RemoteException, InterruptedException {
        if (installer instanceof EngineInstaller.Cacheable cacheable) {
            PackageDelivery.deliver(
                    host, cacheable.listDownloads(matchingVersion(), listing), () -> tryDownload(host, id));
        }
    }

    /**
     * Downloads the packages if the installer supports that, and returns the error if one of them, or a dependency, cannot
     * be had. Conflicts are left to the installation, which releases holds and removes another source's packages first.
     */
    public Optional<String> tryDownload(EngineHost host, String id) throws RemoteException, InterruptedException {
        if (!(installer instanceof EngineInstaller.Downloadable downloadable)) {
            return Optional.empty();
        }
        CommandResult output = host.runDetached(id, downloadable.download(matchingVersion(), listing));
        String log = output.stdout();
        boolean unmet = log.contains("Depends:") && !log.contains("Conflicts:") && !log.contains("Breaks:"); // apt
        boolean unavailable = Stream.of(
                        "Failed to fetch", // apt
                        "Error downloading packages", // dnf 4 and yum
                        "Failed to download packages", // dnf 5
                        "nothing provides", // dnf
                        "failed to retrieve some files", // pacman
                        "could not satisfy dependencies", // pacman
                        "enough free space",
                        "No space left")
                .anyMatch(log::contains);
        return !output.isSuccess() && (unmet || unavailable)
                ? Optional.of(PackageScript.summarizeErrors(log))
                : Optional.empty();
    }

    /** Fails if no suitable version can be installed. The error lists the available versions. */
    public void checkAvailable(String host) {
        if (!prepareResult.isSuccess() && installer instanceof EngineInstaller.FromFile) {
            throw new UserError(host + ": Docker Engine could not be installed: "
                    + PackageScript.summarizeErrors(prepareResult.stdout()));
        }
        String indexError = prepareResult.isSuccess()
                ? ""
                : ". Updating the package index failed: " + PackageScript.summarizeErrors(prepareResult.stdout());
        if (versions().isEmpty()) {
            throw new UserError(host + ": Docker Engine is not available from " + installer.source() + indexError);
        }
        if (constraint.isPresent() && matchingVersion().isEmpty()) {
            throw new UserError(host + ": Docker Engine " + constraint.get() + " is not available from "
                    + installer.source() + ". Available versions: " + String.join(", ", versions()) + indexError);
        }
    }

    private List<String> versions() {
        return prepareResult.exitCode() == EngineInstaller.SOURCE_REFUSED
                ? List.of()
                : installer.parseVersions(listing);
    }

    private Optional<String> matchingVersion() {
        return constraint.flatMap(required -> versions().stream()
                .filter(version -> installer.satisfies(required, version))
                .findFirst());
    }
}
