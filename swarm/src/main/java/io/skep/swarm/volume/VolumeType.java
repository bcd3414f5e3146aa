package io.skep.swarm.volume;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.model.Capabilities.Listing;
import io.skep.plans.core.model.Capabilities.Naming;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.OwnedResource;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.rehearsal.CopyContext;
import io.skep.plans.rehearsal.Rehearsable;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.ClusterBlock;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.manager.AdoptionCheck;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.Managers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The {@code volume} resource type: a cluster volume provided by a CSI plugin. Only its availability can be updated in
 * place. Any other change replaces it with an empty volume.
 */
public final class VolumeType implements ResourceType, Listing, Naming, Rehearsable {

    static final String ID = "volume_id";

    /** Returns the block type for {@code volume "name" { ... }}. */
    public static BlockType block() {
        return new ClusterBlock(new VolumeType(), _ -> List.of(), _ -> {}, VolumeDocument::normalize);
    }

    @Override
    public String kind() {
        return "volume";
    }

    @Override
    public Heading heading() {
        return new Heading(110, "Volumes");
    }

    /** A lab host could not keep this away from real systems. */
    @Override
    public boolean isCopied(CopyContext copy) {
        return copy.simulated() || copy.leaveOut();
    }

    @Override
    public Schema schema() {
        return VolumeSchema.SCHEMA;
    }

    @Override
    public List<String> outputNames() {
        return List.of(ID, "name");
    }

    @Override
    public Observed read(ReadContext context, RefreshTarget target) throws InterruptedException {
        String name = ObjectNames.dockerName(target.address());
        return Managers.read(context, manager -> observe(context, name, Volumes.findByName(manager, name)));
    }

    private static Observed observe(ReadContext context, String name, Optional<ObjectNode> volume) {
        if (volume.isEmpty()) {
            return new Observed.Absent();
        }
        Optional<String> foreignReason =
                OwnerLabels.unmanagedReason(volume.get().path("Labels"), context.ownership());
        return foreignReason.isPresent()
                ? new Observed.Foreign("volume " + name + " already exists: " + foreignReason.get())
                : new Observed.Present(
                        VolumeDocument.observedValues(volume.get()), VolumeDocument.outputs(volume.get()));
    }

    @Override
    public Optional<String> moveRestriction(Address from, Address to, Entries spec) {
        return AdoptionCheck.moveRefusal(from, to);
    }

    @Override
    public List<OwnedResource> listOwned(ReadContext context) throws RemoteException, InterruptedException {
        List<OwnedResource> owned = new ArrayList<>();
        switch (Managers.findForRefresh(context)) {
            case Managers.SearchResult.NoSwarm() -> {}
            case Managers.SearchResult.Unavailable unavailable -> throw unavailable.error();
            case Managers.SearchResult.Reached reached -> {
                for (ObjectNode volume : Volumes.list(reached.engine())) {
                    OwnerLabels.toOwnedResource(
                                    volume.path("Labels"), context.ownership(), kind(), VolumeDocument.outputs(volume))
                            .ifPresent(owned::add);
                }
            }
        }
        return owned;
    }

    @Override
    public Coupling coupling(Resource resource, Address dependency) {
        return Coupling.replacedIf(dependency.equals(Cluster.ADDRESS));
    }

    @Override
    public List<Step> createSteps(Change.Create create, PlanContext context) {
        Step step = new CreateVolume(create.address(), create.after());
        return create.resumed() ? List.of(step, new UpdateVolume(create.address(), create.after())) : List.of(step);
    }

    @Override
    public List<Step> updateSteps(Change.Update update, PlanContext context) {
        return List.of(new UpdateVolume(update.address(), update.after()));
    }

    @Override
    public List<Step> deleteSteps(Change.Delete delete, PlanContext context) {
        return List.of(new RemoveVolume(delete.address()));
    }

    @Override
    public Map<String, Class<? extends Step>> stepClasses() {
        return Map.of(
                "CreateVolume", CreateVolume.class,
                "RemoveVolume", RemoveVolume.class,
                "UpdateVolume", UpdateVolume.class);
    }
}
