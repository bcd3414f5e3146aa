package io.skep.swarm.volume;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Step;
import io.skep.plans.rehearsal.CopyContext;
import io.skep.plans.rehearsal.Rehearsable;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.ClusterBlock;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.object.SwarmObjectType;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The {@code volume} resource type: a cluster volume provided by a CSI plugin. Only its availability can be updated in
 * place. Any other change replaces it with an empty volume.
 */
public final class VolumeType extends SwarmObjectType<SwarmVolume> implements Rehearsable {

    public VolumeType() {
        super(Kinds.VOLUME, VolumeSpec.SCHEMA, SwarmVolume.ID);
    }

    /** Returns the block type for {@code volume "name" { ... }}. */
    public static BlockType block() {
        return new ClusterBlock(new VolumeType(), _ -> List.of(), _ -> {}, VolumeSpec::normalize);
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
    protected List<SwarmVolume> list(EngineReader manager) throws RemoteException, InterruptedException {
        return SwarmVolume.list(manager);
    }

    @Override
    protected Optional<SwarmVolume> find(EngineReader manager, ReadContext context, RefreshTarget target)
            throws RemoteException, InterruptedException {
        return SwarmVolume.named(manager, ObjectNames.dockerName(target.address()));
    }

    @Override
    protected Entries values(EngineReader manager, ReadContext context, RefreshTarget target, SwarmVolume volume) {
        return volume.observedValues();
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
