package io.skep.plans.core.config;



import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * What a topology says of its state: the block {@code state} of its block {@code skep}. Known before the state is read.
 *
 * @param topology the topology's name, in a workspace with its name behind
 * @param workspace the workspace's name
 * @param place where the state is kept; empty for a folder of this machine
 * @param name the topology's name without a workspace's suffix
 */
public record StateSettings(
        String topology, String workspace, Optional<Place> place, Encryption encryption, Name name) {
    public static final String DEFAULT_WORKSPACE = "default";


    /** Creates the settings of a topology that declares its name. */
    public StateSettings(String topology, String workspace, Optional<Place> place, Encryption encryption) {
        this(topology, workspace, place, encryption, new Name(withoutSuffix(topology, workspace), true));
    }

    /**
     * A topology's name.
     *
     * @param declared false if the topology has no {@code skep { name }}, so that the name is its directory's
     */
    public record Name(String text, boolean declared) {}

    /** Returns these settings for a topology with the given name. */
    public StateSettings named(Name other) {
        return new StateSettings(
                nameInWorkspace(other.text(), workspace), workspace, place, encryption, other);
    }

    /** Returns these settings for a topology whose full name, with the workspace's suffix, is known from a saved plan. */
    public StateSettings named(String fullName) {
        return new StateSettings(fullName, workspace, place, encryption);
    }

    /** Returns the settings of the same topology in another workspace. */
    public StateSettings inWorkspace(String other) {
        return new StateSettings(nameInWorkspace(name.text(), other), other, place, encryption, name);
    }

    private static String withoutSuffix(String topology, String workspace) {
        String suffix = "-" + workspace;
        return !workspace.equals(DEFAULT_WORKSPACE) && topology.endsWith(suffix)
                ? topology.substring(0, topology.length() - suffix.length())
                : topology;
    }

    /** Those of a topology that says nothing of its state. */
    public static StateSettings usual(String topology, String workspace) {
        return new StateSettings(topology, workspace, Optional.empty(), Encryption.NONE);
    }

    /**
     * A place.
     *
     * @param type {@code postgres}
     * @param words the block's attributes
     */
    public record Place(String type, SortedMap<String, String> words) {
        public Place {
            words = Collections.unmodifiableSortedMap(new TreeMap<>(words));
        }
    }

    /**
     * How the state is encrypted.
     *
     * @param key seals what is written; empty where the block names none
     * @param fallbacks open what was sealed before
     * @param enforced whether it is an error to have no key
     */
    public record Encryption(Optional<Key> key, List<Key> fallbacks, boolean enforced) {
        /** The block is missing. */
        public static final Encryption NONE = new Encryption(Optional.empty(), List.of(), false);

        public Encryption {
            fallbacks = List.copyOf(fallbacks);
        }
    }

    /** Where a key comes from. */
    public sealed interface Key {

        /** A sensitive variable's value. */
        record Passphrase(String text) implements Key {
            /** Tells nothing. */
            @Override
            public String toString() {
                return "Passphrase";
            }
        }

        /** A file, found from the topology's folder. */
        record PassphraseFile(String file) implements Key {}

        /** A program and its arguments, started in the topology's folder. */
        record Program(List<String> words) implements Key {
            public Program {
                words = List.copyOf(words);
            }
        }
    }

    /** Appends the suffix of a workspace other than the default one. */
    public static String nameInWorkspace(String name, String workspace) {
        return workspace.equals(DEFAULT_WORKSPACE) ? name : shortened(name, 62 - workspace.length()) + "-" + workspace;
    }

    public static String shortened(String name, int most) {
        return name.substring(0, Math.min(name.length(), most));
    }
}
