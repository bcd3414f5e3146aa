package io.skep.swarm.volume.copy;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.service.spec.ServiceSchema;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The container in which a restore runs the backup's {@code load} command. It is modeled on the spec of the service that
 * mounts the volume, and not on a task, because the new host has run none and the service may not exist yet.
 */
public record LoadContainer(
        String image,
        boolean registryAuth,
        Optional<String> user,
        Optional<String> workdir,
        SortedMap<String, String> env,
        Resources resources,
        @Named("mount") List<Mount> mounts) {

    private static final SpecReader<LoadContainer> READER = SpecReader.of(LoadContainer.class, ServiceSchema.SCHEMA);
    private static final Set<String> FIELDS = Set.of("image", "registry_auth", "user", "workdir", "env", "resources");

    public record Resources(Limits limits) {}

    public record Limits(Optional<Long> memory) {}

    public record Mount(String target, MountedPart volume) {}

    public record MountedPart(Optional<String> subpath) {}

    /** Reads what {@link #candidates} has returned, once its values are resolved. */
    public static LoadContainer of(Entries fields) {
        return READER.read(fields);
    }

    /** Returns the candidates among the services that exist after a plan. */
    public static SortedMap<Address, Entries> candidates(BackupSpec backup, PlanContext context) {
        SortedMap<Address, Entries> services = new TreeMap<>();
        for (Address service : context.desiredAddresses(Kinds.SERVICE)) {
            context.spec(service).ifPresent(spec -> services.put(service, spec));
        }
        return candidates(backup, services);
    }

    /**
     * Returns the container's fields for each service that could load a backup's dump: the backup's {@code service}, or
     * else all that write to the volume.
     */
    public static SortedMap<Address, Entries> candidates(BackupSpec backup, Map<Address, Entries> services) {
        SortedMap<Address, Entries> candidates = new TreeMap<>();
        services.forEach((service, spec) -> {
            List<Value> mounts = writableMounts(spec, backup.volume());
            boolean isChosen = backup.service()
                    .map(ObjectNames.dockerName(service)::equals)
                    .orElse(true);
            if (isChosen && !mounts.isEmpty()) {
                Entries fields = Parts.withoutKeys(spec, name -> !FIELDS.contains(name));
                candidates.put(service, fields.with("mount", new Value.Items(mounts)));
            }
        });
        return candidates;
    }

    private static List<Value> writableMounts(Entries service, String volume) {
        return Values.itemsOf(service, "mount").stream()
                .filter(item -> item instanceof Entries block && writesTo(ServiceSpec.Mount.of(block), volume))
                .toList();
    }

    private static boolean writesTo(ServiceSpec.Mount mount, String volume) {
        return mount.type().equals("volume")
                && mount.source().is(volume)
                && !mount.readOnly().is(true);
    }

    /** Says why the candidates do not tell which image runs the command, as a sentence that follows its subject. */
    public static Optional<String> ambiguity(SortedMap<Address, Entries> candidates) {
        if (candidates.size() == 1) {
            return Optional.empty();
        }
        return Optional.of("has a load command, which runs in the image of the service that writes to the volume. "
                + (candidates.isEmpty() ? "There is no such service." : "There are several."));
    }

    /** Returns the arguments of the action {@code load} of {@code volume.sh}. */
    public List<String> arguments(List<String> command) {
        List<String> arguments = new ArrayList<>();
        arguments.add(mounts.stream()
                .map(mount -> mount.volume().subpath().orElse(".") + ":" + mount.target())
                .collect(Collectors.joining("\n")));
        user.ifPresent(name -> arguments.add("--user=" + name));
        workdir.ifPresent(path -> arguments.add("--workdir=" + path));
        resources.limits().memory().ifPresent(bytes -> arguments.add("--memory=" + bytes));
        arguments.add("--entrypoint=" + command.getFirst());
        arguments.add(image);
        arguments.addAll(command.subList(1, command.size()));
        return arguments;
    }

    /** Returns the environment as a file for {@code --env-file}, which cannot hold a value of several lines. */
    public String environmentFile() {
        return env.entrySet().stream()
                .filter(variable -> !variable.getValue().contains("\n"))
                .map(variable -> variable.getKey() + "=" + variable.getValue() + "\n")
                .collect(Collectors.joining());
    }

    /** Leaves out the environment, which may hold secrets. */
    @Override
    public String toString() {
        return "the container that loads a dump";
    }
}
