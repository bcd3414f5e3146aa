package io.skep.plans.state.store;

import io.skep.plans.failure.UserError;
import io.skep.plans.state.form.StateTexts;
import io.skep.plans.state.store.http.HttpType;
import io.skep.plans.state.store.local.LocalStore;
import io.skep.plans.state.store.postgres.PostgresType;
import io.skep.plans.state.store.remote.RemoteShelf;
import io.skep.plans.state.store.remote.StoreType;
import io.skep.plans.state.store.remote.StoreType.Asked;
import io.skep.plans.state.store.s3.S3Type;
import io.skep.plans.text.value.Spelling;
import io.skep.plans.topology.StateSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Every kind of place a state can be kept in, and the way from a topology's words to a store. */
public final class Stores {
    /** The remote ones. A new one is a line here and a folder beside this one. */
    private static final List<StoreType> TYPES = List.of(new PostgresType(), new S3Type(), new HttpType());


    private Stores() {}

    /**
     * The store of a topology.
     *
     * @param around {@link Asked} without words
     */
    public static KeptStore of(StateSettings settings, Path ownFolder, StateTexts texts, Asked around) {
        Optional<StateSettings.Place> place = settings.place();
        if (place.isEmpty()) {
            return new LocalStore(ownFolder, texts, around.pace(), LocalStore.LEASE);
        }
        RemoteStore store = new RemoteStore(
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
        return !Names.SNAPSHOT.numbersIn(shelf(settings, around).names()).isEmpty();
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
    private static void acceptOnlyExistingState(RemoteStore store, StateSettings settings) {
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

    private static Shelf shelf(StateSettings settings, Asked around) {
        StateSettings.Place place = settings.place().orElseThrow();
        StoreType type = type(place.type());
        check(type, place.words());
        Asked asked = around.asking(place.words(), settings.topology(), settings.workspace());
        return new RemoteShelf(type.depot(asked), around.pace());
    }

    private static StoreType type(String name) {
        return TYPES.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> {
                    List<String> known = TYPES.stream().map(StoreType::name).toList();
                    return new UserError("A state cannot be kept in \"" + name + "\". Known are "
                            + String.join(", ", known)
                            + " and, where nothing is said, the folder .skep."
                            + Spelling.hint(name, known).map(hint -> " " + hint).orElse(""));
                });
    }

    private static void check(StoreType type, Map<String, String> words) {
        for (String word : words.keySet()) {
            if (!type.attributes().contains(word)) {
                throw new UserError("The block " + type.name() + " of the state has no \"" + word + "\"."
                        + Spelling.hint(word, type.attributes())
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
    public static Asked around(Map<String, String> environment, Path home, io.skep.plans.apply.Pace pace) {
        return new Asked(new TreeMap<>(), "", StateSettings.DEFAULT_WORKSPACE, environment, home, pace);
    }
}
