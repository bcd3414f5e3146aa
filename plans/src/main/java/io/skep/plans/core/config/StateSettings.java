package io.skep.plans.core.config;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The settings of a topology's {@code skep { state { ... } }} block. They are known before the state is read.
 *
 * @param topology the topology's full name, which ends in {@code -WORKSPACE} unless the workspace is the default one
 * @param workspace the workspace's name
 * @param backend the backend that stores the state, or empty for a local directory
 * @param name the topology's name without the workspace suffix
 */
public record StateSettings(
        String topology, String workspace, Optional<BackendConfig> backend, Encryption encryption, BareName name) {
    public static final String DEFAULT_WORKSPACE = "default";

    /** Creates the settings of a topology that declares its name. */
    public StateSettings(String topology, String workspace, Optional<BackendConfig> backend, Encryption encryption) {
        this(topology, workspace, backend, encryption, new BareName(withoutSuffix(topology, workspace), true));
    }

    /**
     * A topology's name, without the workspace suffix.
     *
     * @param declared false if the topology has no {@code skep { name }} and is named after its directory
     */
    public record BareName(String text, boolean declared) {}

    /** Returns these settings for a topology with the given name. */
    public StateSettings withName(BareName newName) {
        return new StateSettings(nameInWorkspace(newName.text(), workspace), workspace, backend, encryption, newName);
    }

    /** Returns a copy with the given full name, which already includes the workspace suffix, as in a saved plan. */
    public StateSettings withName(String fullName) {
        return new StateSettings(fullName, workspace, backend, encryption);
    }

    /** Returns the settings of the same topology in another workspace. */
    public StateSettings inWorkspace(String otherWorkspace) {
        return new StateSettings(
                nameInWorkspace(name.text(), otherWorkspace), otherWorkspace, backend, encryption, name);
    }

    private static String withoutSuffix(String topology, String workspace) {
        String suffix = "-" + workspace;
        return !workspace.equals(DEFAULT_WORKSPACE) && topology.endsWith(suffix)
                ? topology.substring(0, topology.length() - suffix.length())
                : topology;
    }

    /** Returns the settings of a topology that has no {@code state} block. */
    public static StateSettings defaults(String topology, String workspace) {
        return new StateSettings(topology, workspace, Optional.empty(), Encryption.NONE);
    }

    /**
     * The configuration of a state backend.
     *
     * @param type the backend type, such as {@code postgres}
     * @param attributes the attributes of the backend block
     */
    public record BackendConfig(String type, SortedMap<String, String> attributes) {
        public BackendConfig {
            attributes = Collections.unmodifiableSortedMap(new TreeMap<>(attributes));
        }
    }

    /**
     * The encryption settings of the state.
     *
     * @param key the key that encrypts new data, or empty if the block specifies none
     * @param fallbacks additional keys for decrypting data that was encrypted earlier
     * @param enforced whether a missing key is an error
     */
    public record Encryption(Optional<KeySource> key, List<KeySource> fallbacks, boolean enforced) {
        /** The settings that apply without an {@code encryption} block. */
        public static final Encryption NONE = new Encryption(Optional.empty(), List.of(), false);

        public Encryption {
            fallbacks = List.copyOf(fallbacks);
        }
    }

    /** The source of an encryption key. */
    public sealed interface KeySource {

        /** A passphrase taken from a sensitive variable. */
        record Passphrase(String text) implements KeySource {
            /** Omits the passphrase, so that it cannot leak into messages. */
            @Override
            public String toString() {
                return "Passphrase";
            }
        }

        /** A file that contains the passphrase. The path is relative to the topology's directory. */
        record PassphraseFile(String file) implements KeySource {}

        /** A program that supplies the key, with its arguments. It runs in the topology's directory. */
        record Program(List<String> command) implements KeySource {
            public Program {
                command = List.copyOf(command);
            }
        }
    }

    /**
     * Returns the full name of a topology in a workspace. Unless the workspace is the default one, appends {@code
     * -WORKSPACE}, first shortening the name so that the result has at most 63 characters.
     */
    public static String nameInWorkspace(String name, String workspace) {
        return workspace.equals(DEFAULT_WORKSPACE) ? name : truncate(name, 62 - workspace.length()) + "-" + workspace;
    }

    public static String truncate(String name, int maxLength) {
        return name.substring(0, Math.min(name.length(), maxLength));
    }
}
