package io.skep.provision.engine.installer;

import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.remote.Command;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.engine.spec.EngineVersion;
import io.skep.provision.facts.HostFacts;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Installs one family of engine packages on one family of operating systems. An installer only builds commands and
 * parses their output; steps run the commands. Implementations must be thread-safe. The nested
 * interfaces add the capabilities that only some installers have.
 */
public interface EngineInstaller {

    /**
     * The exit status of {@link #prepare} if the source failed its verification. What the host's other sources offer
     * must then not be installed in its place.
     */
    int SOURCE_REFUSED = 77;

    /** Returns whether this installer supports the host. */
    boolean supports(HostFacts facts);

    /** Describes the package source for messages, for example {@code Debian's own packages}. */
    String source();

    /**
     * Returns a read-only command that prints the names of the package servers if the host can resolve none of them. It
     * prints nothing if the packages could also come from somewhere else.
     */
    default Command checkDns() {
        return Command.readOnly("true");
    }

    /**
     * Returns a long-running command that waits for other package operations to finish and updates the package indexes.
     *
     * @param forceUpdate whether to update indexes that are still recent
     */
    Command prepare(HostFacts facts, boolean forceUpdate);

    /** Returns a read-only command that lists the available versions. */
    Command listVersions();

    /** Parses the output of {@link #listVersions} into versions, newest first. */
    List<String> parseVersions(String listing);

    /** Returns a read-only command that lists what the package indexes offer, without updating them. */
    default Command listOffers() {
        return listVersions();
    }

    /** Parses the output of {@link #listOffers}. */
    default PackageOffers parseOffers(String listing) {
        PackageOffer engine = PackageOffer.ofNewest("docker", Optional.empty(), parseVersions(listing));
        return new PackageOffers(engine, Optional.empty(), List.of(), /* outdated= */ false);
    }

    /**
     * Returns whether a version satisfies the requested one, which can be an exact version, a prefix or a range. The
     * epoch may be omitted.
     */
    default boolean satisfies(String requested, String version) {
        return EngineVersion.matchesPackage(requested, version);
    }

    /**
     * Returns the other sources whose engine this installer can replace while keeping images, containers and volumes.
     * {@link #install} removes their packages.
     */
    default Set<EngineSource> replaces() {
        return Set.of();
    }

    /** Returns the Debian packages that {@link #install} removes. The other package managers refuse a conflict instead. */
    default List<String> conflicts() {
        return List.of();
    }

    /**
     * Returns a long-running command that installs the engine and holds it at that version.
     *
     * @param version one of {@link #parseVersions}, or empty for the package manager's default
     * @param listing the output of {@link #listVersions}
     */
    @RequiresEffect({Effect.RestartsEngine.class, Effect.StartsEngine.class})
    Command install(Optional<String> version, String listing);

    /** Returns a read-only command that succeeds if the installed engine came from this source. */
    Command checkOrigin();

    /** Returns a command that releases the version hold. The packages stay installed. */
    default Command releaseHold() {
        return Command.mutating("true");
    }

    /**
     * Installs from a file that is pinned by its checksum. The file cannot change, so a failed installation is not
     * retried. With any other installer it is retried once, after a forced index update.
     */
    interface FromFile extends EngineInstaller {
        /** Returns the local file that must be uploaded before {@link #prepare}, or empty if the host downloads it. */
        Optional<UploadedFile> requiredUpload();

        /** Returns a command like {@link #checkOrigin} that also requires exactly this file's build. */
        Command checkUpToDate();

        /** Parses the output of {@link #listVersions} into the versions that a host can be rolled back to. */
        default List<String> rollbackVersions(String listing) {
            return parseVersions(listing);
        }
    }

    /** Can download packages before it installs them. */
    interface Downloadable extends EngineInstaller {
        /** Returns a long-running command that only downloads what {@link #install} needs. */
        Command download(Optional<String> version, String listing);
    }

    /** Can take its downloads from skep's package cache. */
    interface Cacheable extends Downloadable {
        /**
         * Returns a read-only command that lists what {@link #download} would fetch from a server.
         * It prints nothing if there is nothing to fetch. Otherwise it prints three kinds of lines.
         *
         * <p>{@code directory PATH/} is where the package manager keeps its downloads.
         * {@code package FILE SIZE SHA256} describes one package, according to the signed index.
         * {@code mirror BYTES MILLISECONDS} is the size and duration of a sample download from the
         * server.
         */
        Command listDownloads(Optional<String> version, String listing);
    }

    /** Has packages for rootless mode. */
    interface WithRootlessExtras extends EngineInstaller {
        /**
         * Returns a long-running command that installs those packages. It must run after
         * {@link #prepare}.
         */
        Command installRootlessExtras();
    }

    /** Has a package of the buildx plugin. */
    interface WithBuildx extends EngineInstaller {
        /**
         * Returns a long-running command that installs the plugin from the engine's repositories,
         * without changing the engine.
         */
        Command installBuildx();
    }

    /** Can exclude the engine from an upgrade of the system. */
    interface WithSystemUpgrade extends EngineInstaller {
        /** Returns a long-running command that upgrades all packages that are not held. */
        @RequiresEffect({Effect.RestartsMachine.class, Effect.StartsMachine.class})
        Command upgradeSystem(HostFacts facts);
    }

    /** Holds containerd and runc together with the engine, so that only skep can upgrade them. */
    interface WithRuntime extends EngineInstaller {

        /**
         * Returns a long-running command that upgrades one of the {@link PackageOffers#RUNTIME_PACKAGES}, and leaves
         * the engine's packages and all holds as they are.
         */
        @RequiresEffect({Effect.RestartsEngine.class, Effect.StartsEngine.class})
        Command upgradeRuntime(String name, String version);
    }

    /** Can uninstall the engine, because it knows which files it installed. */
    interface Removable extends EngineInstaller {
        /**
         * Returns a long-running command that removes the engine and its package source, but never its data. It must run
         * after {@link #releaseHold}.
         */
        @RequiresEffect(Effect.StopsEngine.class)
        Command uninstall();
    }
}
