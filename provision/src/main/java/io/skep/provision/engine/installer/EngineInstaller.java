package io.skep.provision.engine.installer;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.engine.spec.EngineVersion;
import io.skep.provision.facts.HostFacts;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Installs one family of engine packages on one family of operating systems. An installer only builds commands and
 * parses their output; steps run the commands. Implementations must be thread-safe.
 */
public interface EngineInstaller {

    /** Returns whether this installer supports the host. */
    boolean matches(HostFacts facts);

    /** Describes the package source for messages, for example {@code Debian's own packages}. */
    String source();

    /**
     * Returns a read-only command that prints the names of the package servers if the host can resolve none of them. It
     * prints nothing if the packages could also come from somewhere else.
     */
    Command checkDns();

    /**
     * Returns a long-running command that waits for other package operations to finish and updates the package indexes.
     *
     * @param forceUpdate whether to update indexes that are still recent
     */
    Command prepare(HostFacts facts, boolean forceUpdate);

    /**
     * Returns whether running {@link #prepare} again can find more packages. If so, a failed installation is retried
     * once after a forced index update. An installer that uses a file pinned by its checksum returns false, because
     * that file cannot change.
     */
    default boolean isRetryable() {
        return true;
    }

    /** Returns a read-only command that lists the available versions. */
    Command listVersions();

    /** Parses the output of {@link #listVersions} into versions, newest first. */
    List<String> parseVersions(String listing);

    /**
     * Returns whether a version satisfies the requested one, which can be an exact version, a prefix or a range. The
     * epoch may be omitted.
     */
    default boolean matches(String requested, String version) {
        return EngineVersion.matchesPackage(requested, version);
    }

    /**
     * Returns the other sources whose engine this installer can replace while keeping images, containers and volumes.
     * {@link #install} removes their packages.
     */
    default Set<EngineSource> replaces() {
        return Set.of();
    }

    /** Parses the output of {@link #listVersions} into the versions that a host can be rolled back to. */
    default List<String> rollbackVersions(String listing) {
        return parseVersions(listing);
    }

    /** Returns the local file that must be uploaded to the host before {@link #prepare}, if any. */
    default Optional<UploadedFile> requiredUpload() {
        return Optional.empty();
    }

    /**
     * Returns a long-running command that installs the engine and holds it at that version.
     *
     * @param version one of {@link #parseVersions}, or empty for the package manager's default
     * @param listing the output of {@link #listVersions}
     */
    Command install(Optional<String> version, String listing);

    /**
     * Returns a long-running command that only downloads what {@link #install} needs, or empty if the installer cannot
     * separate the two.
     */
    default Optional<Command> download(Optional<String> version, String listing) {
        return Optional.empty();
    }

    /**
     * Returns a read-only command that lists what {@link #download} would fetch from a server, or empty if the packages
     * cannot be cached. If there is anything, it prints {@code directory PATH/} for the package manager's downloads,
     * {@code package FILE SIZE SHA256} for each package as the signed index describes it, and {@code mirror BYTES
     * MILLISECONDS} for a sample from the server.
     */
    default Optional<Command> listDownloads(Optional<String> version, String listing) {
        return Optional.empty();
    }

    /**
     * Returns a long-running command that installs the extra packages for rootless mode, or empty if there are none. It
     * must run after {@link #prepare}.
     */
    default Optional<Command> installRootlessExtras() {
        return Optional.empty();
    }

    /**
     * Returns a long-running command that installs the buildx plugin from the repositories that the engine came from, or
     * empty if the source has no package for it. It leaves the engine as it is.
     */
    default Optional<Command> installBuildx() {
        return Optional.empty();
    }

    /** Returns a read-only command that succeeds if the installed engine came from this source. */
    Command checkOrigin();

    /**
     * Returns a command like {@link #checkOrigin}. For a source that provides a single build, it also requires that exactly
     * this build is installed.
     */
    default Command checkUpToDate() {
        return checkOrigin();
    }

    /** Returns a command that releases the version hold. The packages stay installed. */
    Command releaseHold();

    /**
     * Returns a long-running command that removes the engine and its package source, but never its data. It must run
     * after {@link #releaseHold}. Empty if the installer does not know which files were installed.
     */
    default Optional<Command> uninstall() {
        return Optional.empty();
    }

    /**
     * Returns a long-running command that upgrades all system packages that are not held, or empty if the engine cannot
     * be excluded from the upgrade.
     */
    default Optional<Command> upgradeSystem(HostFacts facts) {
        return Optional.empty();
    }
}
