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
 * The settings of a topology's {@code skep { state { ... } }} block. They are known before the state is read.
 *
 * @param topology the topology's name, including the suffix of a workspace other than the default one
 * @param workspace the workspace's name
 * @param place the backend that stores the state, or empty for a local directory
 * @param name the topology's name without the workspace suffix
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
     * @param declared false if the topology has no {@code skep { name }} and is named after its directory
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

    /** Returns the settings of a topology that has no {@code state} block. */
    public static StateSettings usual(String topology, String workspace) {
        return new StateSettings(topology, workspace, Optional.empty(), Encryption.NONE);
    }

    /**
     * The configuration of a state backend.
     *
     * @param type the backend type, such as {@code postgres}
     * @param words the attributes of the backend block
     */
    public record Place(String type, SortedMap<String, String> words) {
        public Place {
            words = Collections.unmodifiableSortedMap(new TreeMap<>(words));
        }
    }

    /**
     * The encryption settings of the state.
     *
     * @param key the key that encrypts new data, or empty if the block specifies none
     * @param fallbacks additional keys for decrypting data that was encrypted earlier
     * @param enforced whether a missing key is an error
     */
    public record Encryption(Optional<Key> key, List<Key> fallbacks, boolean enforced) {
        /** The settings that apply without an {@code encryption} block. */
        public static final Encryption NONE = new Encryption(Optional.empty(), List.of(), false);

        public Encryption {
            fallbacks = List.copyOf(fallbacks);
        }
    }

    /** The source of an encryption key. */
    public sealed interface Key {

        /** A passphrase taken from a sensitive variable. */
        record Passphrase(String text) implements Key {
            /** Omits the passphrase, so that it cannot leak into messages. */
            @Override
            public String toString() {
                return "Passphrase";
            }
        }

        /** A file that contains the passphrase. The path is relative to the topology's directory. */
        record PassphraseFile(String file) implements Key {}

        /** A program that supplies the key, with its arguments. It runs in the topology's directory. */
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
