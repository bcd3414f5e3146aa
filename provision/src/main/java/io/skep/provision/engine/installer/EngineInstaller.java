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
    boolean fits(HostFacts facts);

    /** Describes the package source for messages, for example {@code Debian's own packages}. */
    String source();

    /**
     * Returns a read-only command that prints the names of the package servers if the host can resolve none of them. It
     * prints nothing if the packages could also come from somewhere else.
     */
    Command lost();

    /**
     * Returns a long-running command that waits for other package operations to finish and updates the package indexes.
     *
     * @param anew whether to update indexes that are still recent
     */
    Command prepare(HostFacts facts, boolean anew);

    /**
     * Returns whether running {@link #prepare} again can find more packages. If so, a failed installation is retried
     * once after a forced update. A file that is pinned by its checksum cannot change, so it is tried only once.
     */
    default boolean renewable() {
        return true;
    }

    /** Returns a read-only command that lists the available versions. */
    Command offer();

    /** Parses the output of {@link #offer} into versions, newest first. */
    List<String> versions(String printed);

    /**
     * Returns whether a version satisfies the requested one, which can be an exact version, a prefix or a range. The
     * epoch may be omitted.
     */
    default boolean fits(String wanted, String version) {
        return EngineVersion.packaged(wanted, version);
    }

    /**
     * Returns the other sources whose engine this installer can replace while keeping images, containers and volumes.
     * {@link #install} removes their packages.
     */
    default Set<EngineSource> replaces() {
        return Set.of();
    }

    /** Parses the output of {@link #offer} into the versions that a host can be rolled back to. */
    default List<String> former(String printed) {
        return versions(printed);
    }

    /** Returns the local file that must be uploaded to the host before {@link #prepare}, if any. */
    default Optional<UploadedFile> brings() {
        return Optional.empty();
    }

    /**
     * Returns a long-running command that installs the engine and holds it at that version.
     *
     * @param version one of {@link #versions}, or empty for the package manager's default
     * @param printed the output of {@link #offer}
     */
    Command install(Optional<String> version, String printed);

    /**
     * Returns a long-running command that only downloads what {@link #install} needs, or empty if the installer cannot
     * separate the two.
     */
    default Optional<Command> download(Optional<String> version, String printed) {
        return Optional.empty();
    }

    /**
     * Returns a long-running command that installs the extra packages for rootless mode, or empty if there are none. It
     * must run after {@link #prepare}.
     */
    default Optional<Command> rootless() {
        return Optional.empty();
    }

    /** Returns a read-only command that succeeds if the installed engine came from this source. */
    Command came();

    /**
     * Returns a command like {@link #came}. For a source that provides a single build, it also requires that exactly
     * this build is installed.
     */
    default Command current() {
        return came();
    }

    /** Returns a command that releases the version hold. The packages stay installed. */
    Command release();

    /**
     * Returns a long-running command that removes the engine and its package source, but never its data. It must run
     * after {@link #release}. Empty if the installer does not know which files were installed.
     */
    default Optional<Command> uninstall() {
        return Optional.empty();
    }

    /**
     * Returns a long-running command that upgrades all system packages that are not held, or empty if the engine cannot
     * be excluded from the upgrade.
     */
    default Optional<Command> patch(HostFacts facts) {
        return Optional.empty();
    }
}
