package io.skep.swarm.service;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.OwnedResource;
import io.skep.plans.core.model.PinnedSpec;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ClusterBlock;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.manager.AdoptionCheck;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.OwnedObjects;
import io.skep.swarm.network.Networks;
import io.skep.swarm.service.rollout.ConvergeService;
import io.skep.swarm.service.spec.FileMapper;
import io.skep.swarm.service.spec.NetworkMapper;
import io.skep.swarm.service.spec.RemovedFields;
import io.skep.swarm.service.spec.ServiceDocument;
import io.skep.swarm.service.spec.ServiceReferences;
import io.skep.swarm.service.spec.ServiceSchema;
import io.skep.swarm.service.spec.Services;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import tools.jackson.databind.node.ObjectNode;

/** Kind {@code service}: tasks that the swarm keeps running. */
public final class ServiceType implements ResourceType {

    /** The output that holds the engine's id. */
    static final String ID = "service_id";

    /** The block {@code service "name" { ... }}. */
    public static BlockType block() {
        return new ClusterBlock(
                new ServiceType(), ServiceType::references, ServiceValidator::check, ServiceDocument::settled);
    }

    /** The networks that a spec refers to. */
    public static List<Address> networks(Entries spec) {
        return NetworkMapper.needs(spec);
    }

    private static Collection<Address> references(Entries body) {
        SortedSet<Address> needs = FileMapper.needs(body);
        needs.addAll(NetworkMapper.needs(body));
        return needs;
    }

    @Override
    public String kind() {
        return "service";
    }

    @Override
    public Schema schema() {
        return ServiceSchema.SCHEMA;
    }

    @Override
    public List<String> outputs() {
        return List.of(ID, "name");
    }

    @Override
    public Observed look(ReadContext window, RefreshTarget target) throws InterruptedException {
        return Managers.look(window, manager -> look(manager, window, target));
    }

    /** Whether a service is ours: by its marks, or because it is recorded as taken up. */
    public static boolean ours(ReadContext window, ObjectNode service) {
        return OwnerLabels.ours(
                service.path("Spec").path("Labels"),
                window,
                "service",
                ID,
                service.path("ID").asString(""));
    }

    private static Observed look(EngineReader manager, ReadContext window, RefreshTarget target)
            throws RemoteException, InterruptedException {
        String name = ObjectNames.docker(target.address());
        Optional<ObjectNode> service = Services.find(manager, name);
        if (service.isEmpty()) {
            return new Observed.Absent();
        }
        Optional<String> foreign = OwnerLabels.foreign(
                service.get().path("Spec").path("Labels"),
                window.ownership(),
                target.outputs(),
                ID,
                service.get().path("ID").asString(""));
        return foreign.isPresent()
                ? new Observed.Foreign("a service " + name + " is there: " + foreign.get())
                : new Observed.Present(
                        ServiceDocument.seen(
                                service.get(),
                                target.spec(),
                                Networks.called(
                                        manager,
                                        window,
                                        NetworkMapper.references(target.spec()),
                                        NetworkMapper.ids(service.get())),
                                ServiceReferences.byId(window, target.spec())),
                        OwnerLabels.kept(
                                target.outputs(),
                                outputs(service.get().path("ID").asString(""), name)));
    }

    @Override
    public PinnedSpec pinned(ReadContext window, Resource wanted, RefreshTarget target, Observed seen) throws InterruptedException {
        return new ImagePinner(window, wanted, target).pinned(seen);
    }

    static Entries outputs(String id, String name) {
        return Entries.NONE.with(ID, Values.text(id)).with("name", Values.text(name));
    }

    /** A secret, config or network that is made anew is another object, to which the service is moved. */
    @Override
    public List<Difference> following(Entries wanted, Change need) {
        String kind = need.address().kind();
        boolean network = kind.equals("network");
        boolean another = need instanceof Change.Create
                || (need instanceof Change.Replace replace && (replace.createFirst() || !network));
        return another && references(wanted).contains(need.address())
                ? List.of(new Difference(
                        network ? "networks" : kind,
                        Values.text(need.address().toString()),
                        Values.text(need.address() + ", made anew"),
                        false))
                : List.of();
    }

    @Override
    public Optional<Observed> adopt(ReadContext window, RefreshTarget target, String id) throws InterruptedException {
        return Optional.of(AdoptionCheck.of(
                this,
                window,
                target,
                id,
                ID,
                (manager, name) -> Services.find(manager, name)
                        .map(service -> service.path("ID").asString(""))));
    }

    @Override
    public Optional<String> bound(Address from, Address to, Entries spec) {
        return AdoptionCheck.bound(from, to);
    }

    @Override
    public List<OwnedResource> ours(ReadContext window) throws RemoteException, InterruptedException {
        return OwnedObjects.in(
                window,
                ApiPath.to("/services"),
                service -> OwnerLabels.owned(
                        service.path("Spec").path("Labels"),
                        window.ownership(),
                        kind(),
                        outputs(
                                service.path("ID").asString(""),
                                service.path("Spec").path("Name").asString(""))));
    }

    @Override
    public List<Step> steps(Change change, PlanContext planned) {
        return switch (change) {
            case Change.Create(Address address, Entries after, boolean _) ->
                List.of(new CreateService(address, after), new ConvergeService(address, after));
            case Change.Update(Address address, Entries _, Entries after, var differences) ->
                List.of(
                        new UpdateService(address, after, RemovedFields.of(differences)),
                        new ConvergeService(address, after));
            case Change.Replace replace ->
                List.of(
                        new RemoveService(replace.address()),
                        new CreateService(replace.address(), replace.after()),
                        new ConvergeService(replace.address(), replace.after()));
            case Change.Delete(Address address, Entries _, String _) -> List.of(new RemoveService(address));
            case Change.Forget _, Change.NoOp _ -> List.of();
        };
    }

    @Override
    public Map<String, Class<? extends Step>> acts() {
        return Map.of(
                "CreateService", CreateService.class,
                "UpdateService", UpdateService.class,
                "ConvergeService", ConvergeService.class,
                "RespreadService", RespreadService.class,
                "RemoveService", RemoveService.class);
    }
}
