package io.skep.plans.backends;

import io.skep.plans.apply.Pace;
import io.skep.plans.backends.http.HttpBackendType;
import io.skep.plans.backends.local.LocalStateStore;
import io.skep.plans.backends.postgres.PostgresBackendType;
import io.skep.plans.backends.remote.BackendType;
import io.skep.plans.backends.remote.BackendType.Asked;
import io.skep.plans.backends.remote.RemoteBackendAdapter;
import io.skep.plans.backends.remote.RemoteStateStore;
import io.skep.plans.backends.remote.WorkspaceRegistry;
import io.skep.plans.backends.s3.S3BackendType;
import io.skep.plans.core.config.StateSettings;
import io.skep.plans.core.store.Backend;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.core.store.ObjectName;
import io.skep.plans.core.store.StateCodec;
import io.skep.plans.failure.UserError;
import io.skep.plans.text.value.NameSuggester;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Every kind of place a state can be kept in, and the way from a topology's words to a store. */
public final class Backends {
    /** The remote ones. A new one is a line here and a folder beside this one. */
    private static final List<BackendType> TYPES = List.of(new PostgresBackendType(), new S3BackendType(), new HttpBackendType());


    private Backends() {}

    /**
     * The store of a topology.
     *
     * @param around {@link Asked} without words
     */
    public static BackendStateStore of(StateSettings settings, Path ownFolder, StateCodec texts, Asked around) {
        Optional<StateSettings.Place> place = settings.place();
        if (place.isEmpty()) {
            return new LocalStateStore(ownFolder, texts, around.pace(), LocalStateStore.LEASE);
        }
        RemoteStateStore store = new RemoteStateStore(
                shelf(settings, around),
                texts,
                around.pace(),
                type(place.get().type()).generations(),
                ownFolder,
                settings.workspace(),
                () -> workspaces(settings, around).orElseThrow());
        if (keyedByDirectory(settings)) {
            acceptOnlyExistingState(store, settings);
        }
        return store;
    }

    /** Returns the backend's list of workspaces, or nothing for the local backend, where they are directories. */
    public static Optional<WorkspaceRegistry> workspaces(StateSettings settings, Asked around) {
        return settings.place().map(_ -> new WorkspaceRegistry(shelf(settings.inWorkspace(StateSettings.DEFAULT_WORKSPACE), around)));
    }

    /** Returns whether a remote backend holds a state for these settings. Needs no encryption key. */
    public static boolean hasRemoteState(StateSettings settings, Asked around) {
        return !ObjectName.SNAPSHOT.numbersIn(shelf(settings, around).names()).isEmpty();
    }


    /** Returns whether only the name of the topology's directory selects the state in its backend. */
    public static boolean keyedByDirectory(StateSettings settings) {
        return !settings.name().declared()
                && settings.place()
                        .filter(place -> type(place.type()).attributes().contains("key")
                                && !place.words().containsKey("key"))
                        .isPresent();
    }

    /**
     * Earlier releases used the directory's name as the key, so each checkout got a state, and a cluster, of its own. A state that was applied
     * still opens. One that a mere plan created (serial 0) does not count, and no new one is created.
     */
    private static void acceptOnlyExistingState(RemoteStateStore store, StateSettings settings) {
        if (store.generations().newest().orElse(0L) == 0) {
            throw new UserError("The topology has no name, so its state in the "
                    + settings.place().orElseThrow().type()
                    + " backend would depend on the name of this directory, and each checkout would create a cluster of its own."
                    + " Nothing was changed. Add skep { name = \"...\" } to the topology. If the cluster exists already,"
                    + " use the name of the directory that it was applied from.");
        }
        store.warn("The state in " + store.place()
                + " is stored under the name of this directory, so a checkout with another name"
                + " does not find it. Add skep { name = \"" + settings.name().text()
                + "\" } to the topology, or run: skep state migrate");
    }

    private static Backend shelf(StateSettings settings, Asked around) {
        StateSettings.Place place = settings.place().orElseThrow();
        BackendType type = type(place.type());
        check(type, place.words());
        Asked asked = around.asking(place.words(), settings.topology(), settings.workspace());
        return new RemoteBackendAdapter(type.depot(asked), around.pace());
    }

    private static BackendType type(String name) {
        return TYPES.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> {
                    List<String> known = TYPES.stream().map(BackendType::name).toList();
                    return new UserError("A state cannot be kept in \"" + name + "\". Known are "
                            + String.join(", ", known)
                            + " and, where nothing is said, the folder .skep."
                            + NameSuggester.hint(name, known).map(hint -> " " + hint).orElse(""));
                });
    }

    private static void check(BackendType type, Map<String, String> words) {
        for (String word : words.keySet()) {
            if (!type.attributes().contains(word)) {
                throw new UserError("The block " + type.name() + " of the state has no \"" + word + "\"."
                        + NameSuggester.hint(word, type.attributes())
                                .map(hint -> " " + hint)
                                .orElse(""));
            }
        }
        String missing = type.required().stream()
                .filter(each -> !words.containsKey(each))
                .sorted()
                .collect(Collectors.joining(", "));
        if (!missing.isEmpty()) {
            throw new UserError("The block " + type.name() + " of the state needs: " + missing + ".");
        }
    }

    /** What is around, for {@link #of}. */
    public static Asked around(Map<String, String> environment, Path home, Pace pace) {
        return new Asked(new TreeMap<>(), "", StateSettings.DEFAULT_WORKSPACE, environment, home, pace);
    }
}
