package io.skep.swarm.service.release;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.engineapi.document.KeptRelease;
import io.skep.swarm.engineapi.document.ObjectOutputs;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.secret.ContentKind;
import io.skep.swarm.secret.KeptReleases;
import io.skep.swarm.secret.SwarmContent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Removes the kept releases that no rollback can return to, with the secrets and configs that stayed only for them. */
public final class OldReleases {
    private OldReleases() {}

    /** Also removes the old secrets of the releases before the previous one. Returns the services of the removed releases. */
    @RequiresEffect(Effect.RemovesObject.class)
    public static List<SwarmService> remove(EngineApi manager, ApplyContext context)
            throws RemoteException, InterruptedException {
        KeptReleases kept = KeptReleases.read(manager, context);
        Set<String> unneededIds = new HashSet<>(kept.spareContentIds());
        unneededIds.removeAll(idsInState(context));
        List<SwarmService> removed = new ArrayList<>();
        // The release goes last, because nothing else tells that its secrets are left over.
        if (unneededIds.isEmpty() || removeContents(manager, context, unneededIds)) {
            for (KeptRelease release : kept.outdated()) {
                removed.addAll(release.services());
                for (String id : release.ids()) {
                    manager.delete(ContentKind.CONFIG.objectPath(id));
                }
            }
        }
        return removed;
    }

    /** Returns the secrets and configs that the state has, and that this apply does not remove. */
    private static Set<String> idsInState(ApplyContext context) {
        Set<String> ids = new HashSet<>();
        for (ContentKind kind : ContentKind.values()) {
            context.outputs(kind.keyword()).forEach((address, outputs) -> {
                if (!context.isBeingRemoved(address)) {
                    ObjectOutputs.of(outputs).id().ifPresent(ids::add);
                }
            });
        }
        return ids;
    }

    /** Removes those of the secrets and configs that skep has created. Returns false if a service still uses one. */
    @RequiresEffect(Effect.RemovesObject.class)
    private static boolean removeContents(EngineApi manager, ApplyContext context, Set<String> ids)
            throws RemoteException, InterruptedException {
        boolean removedAll = true;
        for (ContentKind kind : ContentKind.values()) {
            for (SwarmContent content : SwarmContent.list(manager, kind)) {
                if (!ids.contains(content.id()) || !content.isLabeledBy(context.ownership())) {
                    continue;
                }
                try {
                    manager.delete(kind.objectPath(content.id()));
                } catch (EngineError error) {
                    if (!error.engineMessage().contains("in use")) {
                        throw error;
                    }
                    removedAll = false;
                }
            }
        }
        return removedAll;
    }
}
