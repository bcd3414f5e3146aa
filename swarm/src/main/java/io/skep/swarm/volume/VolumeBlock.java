package io.skep.swarm.volume;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Nested;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.ClusterBlock;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.mount.LocalVolumeSpec.Status;
import io.skep.swarm.service.mount.VolumeAccess;
import io.skep.swarm.service.mount.VolumeSpec;
import io.skep.swarm.volume.copy.VolumeOutputs;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The {@code volume} block. With a {@code host} it declares a local volume and its backups, and with a {@code driver} a cluster volume. */
public final class VolumeBlock implements BlockType {

    public static final String NAME_RULE =
            "A volume's name has two or more letters, digits, dots, dashes or underscores, starts with a"
                    + " letter or digit, and contains neither \".incoming\" nor \".backup\".";

    private static final Set<String> LOCAL_FIELDS =
            Set.of(Kinds.HOST, "name", VolumeAccess.OWNER, VolumeAccess.MODE, Kinds.BACKUP);

    private final ClusterBlock cluster =
            new ClusterBlock(new VolumeType(), _ -> List.of(), _ -> {}, VolumeSpec::normalize);

    @Override
    public String name() {
        return Kinds.VOLUME;
    }

    @Override
    public boolean hasLabel() {
        return true;
    }

    @Override
    public Schema schema() {
        return cluster.schema();
    }

    @Override
    public List<String> outputs() {
        return cluster.outputs();
    }

    /**
     * Makes a local volume's name known during evaluation. A mount whose source is computed from
     * that name is then known too, so its service can get the volume's constraint.
     */
    @Override
    public Entries knownOutputs(Address address, Entries values) {
        return values.entries().containsKey(Kinds.HOST) && nameOf(address, values) instanceof Value.Text(String name)
                ? VolumeOutputs.named(name)
                : Entries.NONE;
    }

    private static Value nameOf(Address address, Entries values) {
        return values.entries().getOrDefault("name", Values.text(ObjectNames.dockerName(address)));
    }

    @Override
    public Set<String> kinds() {
        return Set.of(Kinds.VOLUME, Kinds.BACKUP);
    }

    @Override
    public List<List<String>> specPaths(String kind, List<String> path) {
        if (path.getFirst().equals("." + Kinds.HOST)) {
            return List.of(path);
        }
        if (kind.equals(Kinds.BACKUP) && path.equals(List.of("." + Kinds.BACKUP))) {
            // The path names the whole backup block. List its fields one by one, because the
            // backup's spec also has the volume's host, and the backup must still follow a change
            // of host.
            return Stream.concat(
                            BackupSpec.BLOCK.attributes().stream().map(Attribute::name),
                            BackupSpec.BLOCK.blocks().stream().map(Nested::name))
                    .map(field -> List.of("." + field))
                    .toList();
        }
        // A path inside the backup block applies only to the backup resource, without its first
        // step. Any other path applies only to the volume resource.
        boolean ofBackup = path.getFirst().equals("." + Kinds.BACKUP);
        return ofBackup != kind.equals(Kinds.BACKUP) ? List.of() : List.of(path.subList(ofBackup ? 1 : 0, path.size()));
    }

    @Override
    public List<Resource> resources(EvaluatedBlock block) {
        boolean local = block.body().entries().containsKey(Kinds.HOST);
        if (!local && !block.body().entries().containsKey("driver")) {
            block.diagnostics()
                    .error(
                            "Missing required argument",
                            block.address() + " needs \"host\" for a local volume, or \"driver\" for a cluster volume.",
                            block.range());
        }
        for (String field : block.body().entries().keySet()) {
            if (block.sourceRanges().containsKey(field) && LOCAL_FIELDS.contains(field) != local) {
                invalid(
                        block,
                        field,
                        "\"" + field + "\" is only for a "
                                + (local
                                        ? "cluster volume, which has no \"host\"."
                                        : "local volume, which has a \"host\"."));
            }
        }
        return local ? localResources(block) : cluster.resources(block);
    }

    private static List<Resource> localResources(EvaluatedBlock block) {
        Entries spec = Entries.NONE
                .with(Kinds.HOST, block.body().get(Kinds.HOST))
                .with("name", nameOf(block.address(), block.body()))
                .with(VolumeAccess.OWNER, block.body().get(VolumeAccess.OWNER))
                .with(VolumeAccess.MODE, block.body().get(VolumeAccess.MODE))
                .with(LocalVolumeSpec.STATUS, Status.ACTIVE.toValue());
        for (String field : spec.entries().keySet()) {
            if (!(spec.get(field) instanceof Value.Text)) {
                invalid(block, field, "\"" + field + "\" cannot be sensitive or unknown until apply.");
                return List.of();
            }
        }
        LocalVolumeSpec volume = LocalVolumeSpec.of(spec);
        if (!isValidName(volume.name())) {
            invalid(block, "name", NAME_RULE + " Set \"name\".");
        }
        Address host = volume.hostAddress();
        List<Resource> resources = new ArrayList<>();
        resources.add(block.toResource(spec).dependingOn(List.of(host, host.engine(), host.node(), Cluster.ADDRESS)));
        if (block.body().get(Kinds.BACKUP) instanceof Entries backup) {

            BackupSpec.problems(backup)
                    .forEach((field, problem) -> block.error(Kinds.BACKUP + "." + field, "Invalid backup", problem));
            SortedSet<Address> needed = new TreeSet<>(block.dependencies());
            needed.addAll(List.of(host, block.address()));
            resources.add(new Resource(
                    block.address().as(Kinds.BACKUP),
                    backup.with(Kinds.HOST, spec.get(Kinds.HOST))
                            .with(Kinds.VOLUME, Values.text(volume.name()))
                            .with(LocalVolumeSpec.STATUS, Status.ACTIVE.toValue()),
                    needed,
                    block.rangeOf(Kinds.BACKUP).toString()));
        }
        return resources;
    }

    public static boolean isValidName(String name) {
        return name.matches("[A-Za-z0-9][\\w.-]+") && !name.matches(".*\\.(incoming|backup).*");
    }

    private static void invalid(EvaluatedBlock block, String field, String detail) {
        block.error(field, "Invalid volume", detail);
    }
}
