package io.skep.swarm.service.task;

import io.skep.plans.remote.Command;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.ObservedValues;
import io.skep.swarm.engineapi.document.OneOff;
import io.skep.swarm.engineapi.document.SwarmService;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Derives the service for a {@link OneOff} command from another service. Only a task gets secrets, and a place on an overlay that
 * is not attachable. But Swarm gives a task's own process neither an end of input nor a reader from its start. So the task only
 * sleeps, and the command runs beside it as a {@link ContainerCommand}.
 *
 * @param name the name of the one-off service
 * @param nodeId the node that must run its task
 */
public record OneOffSpec(SwarmService origin, String name, String nodeId, IdleProcess idle) {
    private static final int MAX_NAME_LENGTH = 63;
    private static final Pattern SERVICE_NAME = Pattern.compile("\\{\\{\\s*\\.Service\\.Name\\s*}}");

    /**
     * The process that keeps the container running.
     *
     * @param hostFiles the files of the host that it needs
     */
    public record IdleProcess(List<String> program, List<String> hostFiles) {
        public static final IdleProcess OF_IMAGE = new IdleProcess(List.of("sleep"), List.of());

        private static final String DIRECTORY = "/.skep";

        /** uutils has one program for all tools, and takes the tool's name from the file that the kernel has started. */
        private static final String LOADER = DIRECTORY + "/loader/sleep";

        private static final String HOST_SLEEP = "/bin/sleep";
        private static final Pattern LIBRARY = Pattern.compile("(/\\S+) \\(0x");

        /** Lists what the host's {@code sleep} is linked with. It fails for a static program, which needs nothing. */
        public static final Command LIST_LIBRARIES = Command.readOnly("ldd", HOST_SLEEP);

        /** Returns the host's {@code sleep} with the host's loader and libraries, for an image that has only its own program. */
        public static IdleProcess ofHost(String libraryListing) {
            List<String> files = new ArrayList<>(LIBRARY.matcher(libraryListing)
                    .results()
                    .map(match -> match.group(1))
                    .distinct()
                    .toList());
            List<String> program = new ArrayList<>();
            if (files.stream().map(IdleProcess::target).anyMatch(LOADER::equals)) {
                program.addAll(List.of(LOADER, "--library-path", DIRECTORY));
            }
            files.add(HOST_SLEEP);
            program.add(target(HOST_SLEEP));
            return new IdleProcess(List.copyOf(program), List.copyOf(files));
        }

        private static String target(String hostFile) {
            String name = hostFile.substring(hostFile.lastIndexOf('/'));
            return name.startsWith("/ld") ? LOADER : DIRECTORY + name;
        }
    }

    /** Returns a spec with a new name, which nobody else resolves in DNS. */
    public static OneOffSpec of(SwarmService origin, String nodeId, IdleProcess idle) {
        String suffix = "-" + UUID.randomUUID().toString().substring(0, 8);
        String prefix = OneOff.NAME_PREFIX + origin.name();
        return new OneOffSpec(
                origin,
                prefix.substring(0, Math.min(prefix.length(), MAX_NAME_LENGTH - suffix.length())) + suffix,
                nodeId,
                idle);
    }

    /** Returns the service's spec with a lease that begins now. Only its labels depend on the time, so a renewal keeps the task. */
    public ObjectNode document(Instant now) {
        ObjectNode spec = EngineJson.object().put("Name", name);
        spec.set("Labels", OneOff.labels(origin.name(), now));
        spec.withObject("/Mode/Replicated").put("Replicas", 1);
        spec.putObject("EndpointSpec").put("Mode", "dnsrr");
        ObjectNode task = (ObjectNode) origin.template().json().deepCopy();
        spec.set("TaskTemplate", task);
        if (task.path("Networks").isEmpty() && origin.spec().has("Networks")) {
            // Old clients attach networks outside the template.
            task.set("Networks", origin.spec().path("Networks").deepCopy());
        }
        task.path("Networks").forEach(network -> ((ObjectNode) network).remove("Aliases"));
        task.putObject("RestartPolicy").put("Condition", "none");
        task.withArray("/Placement/Constraints").add("node.id==" + nodeId);
        if (task.at("/Resources/Reservations") instanceof ObjectNode reservations) {
            // The service's own task may have left no room for a second reservation.
            reservations.remove(List.of("NanoCPUs", "MemoryBytes"));
        }
        adaptContainer(task.withObjectProperty("ContainerSpec"));
        return spec;
    }

    private void adaptContainer(ObjectNode container) {
        // A proxy may route by a container's labels, and an engine answers DNS queries for its hostname.
        container.remove(List.of("Labels", "Hostname", "TTY", "OpenStdin"));
        container.putObject("Healthcheck").putArray("Test").add("NONE");
        // Under an init process, a missing "sleep" would fail only after the task has been reported as running.
        container.put("Init", false).put("StopSignal", "SIGKILL").remove("StopGracePeriod");
        idle.program().forEach(container.putArray("Command")::add);
        container.putArray("Args").add(Integer.toString(Integer.MAX_VALUE));
        origin.template().env().stream().map(this::withOriginName).forEach(container.putArray("Env")::add);
        for (JsonNode mount : container.path("Mounts")) {
            if (mount.has("Source")) {
                ((ObjectNode) mount)
                        .put("Source", withOriginName(mount.path("Source").asString("")));
            }
        }
        idle.hostFiles()
                .forEach(file -> container
                        .withArrayProperty("Mounts")
                        .addObject()
                        .put("Type", "bind")
                        .put("Source", file)
                        .put("Target", IdleProcess.target(file))
                        .put("ReadOnly", true));
    }

    /** Swarm would fill in the one-off service's name, and so mount another volume. */
    private String withOriginName(String template) {
        return SERVICE_NAME.matcher(template).replaceAll(origin.name());
    }

    /**
     * Returns what {@code docker compose run} would execute: the entrypoint, followed by the arguments or the default command.
     *
     * @param imageConfig the {@code Config} of the image
     * @param entrypoint replaces the entrypoint and the default command; an empty string removes them
     */
    public List<String> commandLine(JsonNode imageConfig, Optional<String> entrypoint, List<String> arguments) {
        JsonNode container = origin.template().json().path("ContainerSpec");
        List<String> ownEntrypoint = ObservedValues.texts(container.path("Command"));
        List<String> program = entrypoint
                .map(List::of)
                .orElse(ownEntrypoint.isEmpty() ? ObservedValues.texts(imageConfig.path("Entrypoint")) : ownEntrypoint);
        List<String> line = new ArrayList<>(program.equals(List.of("")) ? List.of() : program);
        if (!arguments.isEmpty() || entrypoint.isPresent()) {
            line.addAll(arguments);
        } else if (!container.path("Args").isEmpty() || !ownEntrypoint.isEmpty()) {
            line.addAll(ObservedValues.texts(container.path("Args")));
        } else {
            line.addAll(ObservedValues.texts(imageConfig.path("Cmd")));
        }
        return line;
    }
}
