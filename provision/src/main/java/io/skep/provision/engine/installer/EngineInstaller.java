package io.skep.provision.engine.installer;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.engine.spec.EngineVersion;
import io.skep.provision.facts.HostFacts;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Puts one family of engine packages on one family of systems. Commands and what their output means, no act: steps run the commands. Used by
 * several threads.
 */
public interface EngineInstaller {

    /** Whether it is for such a host. */
    boolean fits(HostFacts facts);

    /** Where its packages come from, for people: {@code Debian's own packages}. */
    String source();

    /**
     * Reads the names of the servers that its packages would come from, where the host finds the address of none of them; prints nothing where they
     * may come from elsewhere as well.
     */
    Command lost();

    /**
     * Long: waits until nothing else installs there, and makes the lists of packages fresh.
     *
     * @param anew whether lists that are young are fetched too
     */
    Command prepare(HostFacts facts, boolean anew);

    /**
     * Whether {@link #prepare} may find more another time: then what fails is tried once more with everything fetched anew. A file that is known by
     * its sum is what it is, and is tried once.
     */
    default boolean renewable() {
        return true;
    }

    /** Reads which versions there are to install. */
    Command offer();

    /** The versions that {@link #offer} printed, newest first. */
    List<String> versions(String printed);

    /** Whether a version is one that was asked for, in whole, by its beginning or as a range; its epoch may be left out. */
    default boolean fits(String wanted, String version) {
        return EngineVersion.packaged(wanted, version);
    }

    /**
     * The other sources whose engine these packages can take the place of, images, containers and volumes kept: {@link #install} then takes the
     * others away.
     */
    default Set<EngineSource> replaces() {
        return Set.of();
    }

    /** The versions of that print which a host can be taken back to. */
    default List<String> former(String printed) {
        return versions(printed);
    }

    /** A file of this machine that must be on the host before {@link #prepare}. */
    default Optional<UploadedFile> brings() {
        return Optional.empty();
    }

    /**
     * Long: installs the engine and keeps it from being upgraded by anybody else.
     *
     * @param version one of {@link #versions}; empty for the one the host would take by itself
     * @param printed what {@link #offer} printed
     */
    Command install(Optional<String> version, String printed);

    /** Long: downloads what {@link #install} needs and installs nothing; empty if the installer cannot separate the two. */
    default Optional<Command> download(Optional<String> version, String printed) {
        return Optional.empty();
    }

    /** Long, after {@link #prepare}: installs what an engine needs besides to run as a user; empty where it has no package for that. */
    default Optional<Command> rootless() {
        return Optional.empty();
    }

    /** Reads whether the engine that is there came from these packages: succeeds if so. */
    Command came();

    /** The same, and that it is the very one which would be installed where there is but one. */
    default Command current() {
        return came();
    }

    /** Lets the engine be upgraded by others again; the packages stay. */
    Command release();

    /** Long: after {@link #release}, removes the engine and where it came from, never its data; empty where it is not known what it brought. */
    default Optional<Command> uninstall() {
        return Optional.empty();
    }

    /** Long: upgrades all packages of the system that are not held; empty where the engine could not be kept out of that. */
    default Optional<Command> patch(HostFacts facts) {
        return Optional.empty();
    }
}
