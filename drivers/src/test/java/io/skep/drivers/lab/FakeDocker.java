package io.skep.drivers.lab;

import io.skep.drivers.support.ToolCommand;
import io.skep.plans.apply.Ownership;
import io.skep.plans.remote.CommandResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** An in-memory engine that supports exactly the commands of {@link LabCommands} and records every command line. */
final class FakeDocker implements DockerCli {

    static final class Container {
        final String id;
        final String name;
        final Map<String, String> labels;
        String environment = "";
        String network;
        String status = "created";
        int extractedBytes;

        Container(String id, String name, Map<String, String> labels, String network) {
            this.id = id;
            this.name = name;
            this.labels = labels;
            this.network = network;
        }

        @Override
        public String toString() {
            return id + " " + name + " " + labels + " " + network + " " + status;
        }
    }

    record Network(String id, String name, Map<String, String> labels, String subnet) {}

    final List<String> commandLines = new ArrayList<>();
    final Map<String, Container> containers = new TreeMap<>();
    final Map<String, Network> networks = new TreeMap<>();
    final Set<String> images = new TreeSet<>(Set.of(
            HostImage.name("bookworm", LabKernel.SHARED),
            HostImage.name("trixie", LabKernel.SHARED),
            HostImage.name("trixie", LabKernel.OWN)));
    String url = "unix:///var/run/docker.sock";
    String statusAfterStart = "running";
    String console = KernelBoot.BOOTED_LINE + ": 6.12.1";
    private int lastId;

    @Override
    public synchronized CommandResult run(ToolCommand command) {
        commandLines.add(command.toString());
        List<String> args = command.args();
        return switch (args.getFirst()) {
            case "context" -> success(url);
            case "ps" ->
                success(containers.values().stream()
                        .map(each -> formatLabels(each.id, each.labels) + each.name)
                        .collect(Collectors.joining("\n")));
            case "network" -> network(args.get(1), args);
            case "image" -> images.contains(args.getLast()) ? success("0123456789ab") : success("");
            case "build" -> success("" + images.add(args.get(args.indexOf("--tag") + 1)));
            case "create" -> create(args);
            case "inspect" -> inspect(args.subList(args.indexOf("--format") + 2, args.size()));
            case "cp" -> unpack(args.getLast().replace(":/", ""), command);
            case "start", "restart", "unpause" -> status(args.getLast(), statusAfterStart);
            case "stop" -> status(args.getLast(), "exited");
            case "rm" -> success("" + containers.remove(args.getLast()));
            case "logs" -> success(args.contains("--since") ? console : "Failed to mount cgroup");
            case "run" -> args.contains("SYS_RESOURCE") ? failure("operation not permitted") : success("");
            default -> throw new AssertionError("unknown: " + command);
        };
    }

    Container add(String name, Map<String, String> labels) {
        Container container = new Container("c" + ++lastId, name, labels, "bridge");
        containers.put(container.id, container);
        return container;
    }

    Container container(String id) {
        return Objects.requireNonNull(containers.get(id), id);
    }

    private CommandResult network(String verb, List<String> args) {
        return switch (verb) {
            case "ls" ->
                success(networks.values().stream()
                        .filter(each ->
                                each.name.contains(optionValue("--filter", args).substring("name=".length())))
                        .map(each -> formatLabels(each.id, each.labels) + each.name)
                        .collect(Collectors.joining("\n")));
            case "inspect" -> success(Objects.requireNonNull(networks.get(args.getLast())).subnet);
            case "create" -> {
                Network created =
                        new Network("n" + ++lastId, args.getLast(), labels(args), optionValue("--subnet", args));
                networks.put(created.id, created);
                yield success(created.id);
            }
            case "rm" ->
                containers.values().stream().anyMatch(each -> each.network.equals(args.getLast()))
                        ? failure("has active endpoints")
                        : success("" + networks.remove(args.getLast()));
            case "connect" -> attach(args.getLast(), args.get(2));
            default -> throw new AssertionError("unknown: " + args);
        };
    }

    private CommandResult create(List<String> args) {
        String name = optionValue("--name", args);
        if (containers.values().stream().anyMatch(each -> each.name.equals(name))) {
            return failure("Conflict. The container name is already in use");
        }
        if (!networks.containsKey(optionValue("--network", args))) {
            return failure("network not found");
        }
        Container created = add(name, labels(args));
        created.network = optionValue("--network", args);
        created.environment = String.join("\n", optionValues("--env", args));
        return success(created.id);
    }

    private CommandResult inspect(List<String> references) {
        StringBuilder found = new StringBuilder();
        StringBuilder errors = new StringBuilder();
        for (String reference : references) {
            containers.values().stream()
                    .filter(each -> each.id.equals(reference) || each.name.equals(reference))
                    .findFirst()
                    .ifPresentOrElse(
                            container -> found.append(describe(container)),
                            () -> errors.append("No such container: " + reference + "\n"));
        }
        return new CommandResult(errors.isEmpty() ? 0 : 1, found.toString(), errors.toString());
    }

    private String describe(Container container) {
        return "id=%s\nname=/%s\ntopology=%s\nlineage=%s\nresource=%s\nstatus=%s\nhost-key=%s\nsystem=%s\nwith-engine=%s\nengine-suite=%s\naddress=%s\nssh-port=%s\nmemory=0\nnano-cpus=0\ndisk=\nstarted=2026-12-01T10:00:00Z\n%s\n"
                .formatted(
                        container.id,
                        container.name,
                        container.labels.get(Ownership.TOPOLOGY_LABEL),
                        container.labels.get(Ownership.LINEAGE_LABEL),
                        container.labels.get(Ownership.ADDRESS_LABEL),
                        container.status,
                        container.labels.get(LabCommands.HOST_KEY_LABEL),
                        container.labels.get(LabCommands.SYSTEM_LABEL),
                        container.labels.getOrDefault(LabCommands.WITH_ENGINE_LABEL, ""),
                        container.labels.getOrDefault(LabCommands.ENGINE_SUITE_LABEL, ""),
                        container.status.equals("running") && !container.network.isEmpty() ? "172.20.0.2" : "",
                        url.startsWith("unix") ? "" : "32768",
                        container.environment);
    }

    private CommandResult unpack(String id, ToolCommand command) {
        container(id).extractedBytes = command.input().orElseThrow().length;
        return success("");
    }

    private CommandResult status(String id, String status) {
        container(id).status = status;
        return success(id);
    }

    private CommandResult attach(String id, String network) {
        container(id).network = network;
        return success("");
    }

    private static Map<String, String> labels(List<String> args) {
        Map<String, String> labels = new HashMap<>();
        for (String label : optionValues("--label", args)) {
            String[] pair = label.split("=", 2);
            labels.put(pair[0], pair[1]);
        }
        return labels;
    }

    private static List<String> optionValues(String option, List<String> args) {
        return IntStream.range(1, args.size())
                .filter(index -> args.get(index - 1).equals(option))
                .mapToObj(args::get)
                .toList();
    }

    private static String optionValue(String option, List<String> args) {
        int index = args.indexOf(option);
        return index < 0 ? "" : args.get(index + 1);
    }

    private static String formatLabels(String id, Map<String, String> labels) {
        return id + "\t" + labels.getOrDefault("io.skep.topology", "") + "\t"
                + labels.getOrDefault("io.skep.lineage", "") + "\t" + labels.getOrDefault("io.skep.address", "") + "\t";
    }

    private static CommandResult success(String out) {
        return new CommandResult(0, out + "\n", "");
    }

    private static CommandResult failure(String err) {
        return new CommandResult(1, "", err);
    }
}
