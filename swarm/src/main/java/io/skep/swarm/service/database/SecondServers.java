package io.skep.swarm.service.database;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.warning.VolumeWarnings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Refuses a plan that gives a database's files a second server, as a copied stack does if its volume has a fixed name. */
public final class SecondServers implements PlanCheck {

    /**
     * Services for which this is equal run the same program on the same files. Other services may be made to share them, as a backup
     * tool is.
     *
     * @param constraints those of a service with a host path, which is another directory on each node
     */
    private record DataFiles(Database database, String repository, String source, List<String> constraints) {

        static Optional<DataFiles> of(Entries values) {
            ServiceSpec spec = ServiceSpec.of(values);
            DatabaseService service = DatabaseService.of(spec);
            return service.database()
                    .filter(_ -> spec.knownReplicas().orElse(1L) > 0)
                    .flatMap(database -> service.storageOf(database)
                            .map(storage -> new DataFiles(
                                    database,
                                    service.image().repository(),
                                    storage.source(),
                                    storage.type().equals("bind") ? spec.constraints() : List.of())));
        }
    }

    @Override
    public List<Diagnostic> check(PlanContext context) {
        Map<DataFiles, List<Address>> servers = new LinkedHashMap<>();
        for (Address service : context.desiredAddresses(Kinds.SERVICE)) {
            context.spec(service)
                    .flatMap(DataFiles::of)
                    .ifPresent(files -> servers.computeIfAbsent(files, _ -> new ArrayList<>())
                            .add(service));
        }
        List<Diagnostic> found = new ArrayList<>();
        servers.forEach((files, services) -> {
            if (services.size() > 1 && services.stream().anyMatch(service -> isNewOn(context, service, files))) {
                found.add(
                        VolumeWarnings.SHARED_BY_REPLICAS
                                .about(
                                        services,
                                        Wording.list(services, 5) + " would run "
                                                + files.database().title()
                                                + " on the same files at once, which corrupts them.")
                                .withSummary("Two servers share a database's files")
                                .withHint(
                                        "Give each service a volume of its own. In a Compose file, a volume with a name is shared by all stacks."));
            }
        });
        return found;
    }

    private static boolean isNewOn(PlanContext context, Address service, DataFiles files) {
        return context.change(service).builds()
                && context.valuesBefore(service)
                        .flatMap(DataFiles::of)
                        .filter(before -> before.source().equals(files.source()))
                        .isEmpty();
    }
}
