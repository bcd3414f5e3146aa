package io.skep.swarm.volume;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.rehearsal.CopyContext;
import io.skep.plans.rehearsal.Rehearsable;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.ApiVersionCheck;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.ObjectStep;
import io.skep.swarm.engineapi.document.SwarmObject;
import io.skep.swarm.engineapi.document.SwarmVolume;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.SwarmObjectType;
import io.skep.swarm.service.mount.VolumeSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The part of the {@code volume} resource type that manages cluster volumes, which CSI plugins provide. {@code
 * DeclaredVolumeType} extends it with volumes on a host. Only a cluster volume's availability can be updated in place.
 * Any other change replaces the volume with an empty one.
 */
public class VolumeType extends SwarmObjectType<SwarmVolume> implements Rehearsable {

    public VolumeType() {
        super(Kinds.VOLUME, VolumeSpec.SCHEMA, SwarmVolume.ID);
    }

    /** Only a local volume has a name of its own. That of a cluster volume follows from its address. */
    @Override
    public Optional<String> identity(Entries spec) {
        return Values.textOf(spec, "name");
    }

    @Override
    public List<String> companionKinds() {
        return List.of(Kinds.BACKUP);
    }

    @Override
    public Heading heading() {
        return new Heading(110, "Volumes");
    }

    /**
     * Includes cluster volumes in a rehearsal only if its hosts are simulated. On lab hosts, the plugin could reach
     * real storage. {@code leaveOut} notes the omission in the report and returns false.
     */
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

    /** Creates a cluster volume, unless this topology already owns it. The CSI plugin then provisions the storage. */
    record CreateVolume(Address address, Entries spec) implements ObjectStep, Step.Harmless {

        @Override
        public String title() {
            return "Create volume " + dockerName();
        }

        @Override
        public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
            Entries desired = context.resolve(spec);
            return Managers.execute(context, manager -> create(manager, context, desired));
        }

        private Entries create(EngineApi manager, ApplyContext context, Entries desired)
                throws RemoteException, InterruptedException {
            ApiVersionCheck.check(manager, address, VolumeSpec.SCHEMA, desired);
            String name = dockerName();
            Optional<SwarmVolume> existing = SwarmVolume.named(manager, name);
            if (existing.isEmpty()) {
                manager.post(
                        ApiPath.to("/volumes/create"), VolumeSpec.createRequest(address, desired, context.ownership()));
                existing = SwarmVolume.named(manager, name);
            }
            return SwarmObject.requireCreated(existing, Kinds.VOLUME, name, manager.host(), context.ownership());
        }
    }

    /** Updates the availability of a cluster volume, which is its only mutable setting. */
    record UpdateVolume(Address address, Entries spec) implements ObjectStep {

        @Override
        public String title() {
            return "Update volume " + dockerName();
        }

        @Override
        public List<Effect> effects(PlanContext context) {
            return VolumeSpec.of(spec).mayBeDrained() ? List.of(new Effect.InterruptsUsers(address)) : List.of();
        }

        @Override
        public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
            String name = dockerName();
            String availability =
                    VolumeSpec.of(context.resolve(spec)).availability().get();
            if (!Managers.execute(context, manager -> SwarmVolume.setAvailability(manager, name, availability))) {
                throw new RemoteException("Volume " + name + " no longer exists", /* retryable= */ false);
            }
            return context.outputs(address);
        }
    }
}
