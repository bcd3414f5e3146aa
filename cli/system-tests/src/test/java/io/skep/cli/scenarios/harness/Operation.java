package io.skep.cli.scenarios.harness;

import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.resource.Address;
import java.util.List;
import java.util.SplittableRandom;

/**
 * One event in a scenario, written as one line: {@code apply SHAPE | kill=57 | faults=lose=0.1,seed=3}.
 *
 * @param verb a skep command ({@code apply}, {@code destroy}), an action of a {@link CompetingProcess} ({@code save}, {@code
 *     saved}), {@code skep} for any other command, {@code edit} for an edit that is not applied,
 *     {@code change} for an apply of only the given entries, which are taken back if skep refuses them, an external event ({@code vanish}, {@code reboot}, {@code cut}, {@code leader}, {@code disk}), a part of
 *     an outage ({@code down}, {@code isolate}, {@code return}), {@code timers}, which runs a host's backup timers, or
 *     {@code repair}, which ends all faults and outages
 * @param argument a shape, a command line or a host name; for {@code destroy}, a host that the user declares lost
 * @param kill the number of the event at which the process is killed; 0 never kills it, and a negative number counts
 *     only state writes
 * @param faults the fault rates and seed in the format of {@link io.skep.cli.simulation.HostFaults}, or empty for no
 *     faults
 */
public record Operation(String verb, String argument, int kill, String faults) {

    private static final List<String> FAULT_RATES = List.of(
            "lose=0.05",
            "cut=0.05",
            "fail=0.05",
            "late=0.1",
            "lose=0.02,cut=0.02,fail=0.02",
            "conflict=0.2",
            "reboot=0.01");

    public static Operation apply(TopologyShape shape) {
        return new Operation("apply", shape.toString().strip(), 0, "");
    }

    /** Returns the operation that edits the topology that skep last took on, and applies it. */
    public static Operation change(String edit) {
        return new Operation("change", edit.strip(), 0, "");
    }

    /** Returns the apply that a {@code change} of a topology stands for. Any other operation stands for itself. */
    Operation resolve(TopologyShape topology) {
        return verb.equals("change")
                ? withShape(topology.withoutOptions().edited(TopologyShape.parse(argument)))
                : this;
    }

    /** Returns the apply of a shape, with the kill and the faults of this operation. */
    public Operation withShape(TopologyShape shape) {
        return new Operation("apply", shape.toString().strip(), kill, faults);
    }

    /** Returns the operation that writes a topology and does not apply it. */
    public static Operation edit(TopologyShape shape) {
        return new Operation("edit", shape.toString().strip(), 0, "");
    }

    /** Returns the operation that runs a command line such as {@code drain delta -force}. */
    public static Operation command(String line) {
        return new Operation("skep", line, 0, "");
    }

    /** Returns an external event on a host, such as {@code reboot}, with no kill and no faults. */
    public static Operation event(String verb, String host) {
        return new Operation(verb, host, 0, "");
    }

    public static Operation random(SplittableRandom random, TopologyShape shape) {
        int kind = random.nextInt(20);
        if (kind == 0) {
            return new Operation("destroy", "", kill(random), faults(random));
        } else if (kind < 4 && !shape.hosts().isEmpty()) {
            return disturbance(random, shape);
        }
        return new Operation("apply", shape.toString().strip(), kill(random), faults(random));
    }

    /** Returns an external event on one of the hosts. */
    public static Operation disturbance(SplittableRandom random, TopologyShape shape) {
        List<String> names = List.copyOf(shape.hosts().keySet());
        String verb = List.of("vanish", "reboot", "cut", "leader", "disk").get(random.nextInt(5));
        return new Operation(verb, names.get(random.nextInt(names.size())), 0, "");
    }

    private static int kill(SplittableRandom random) {
        return random.nextInt(10) < 4 ? 1 + random.nextInt(random.nextBoolean() ? 40 : 400) : 0;
    }

    private static String faults(SplittableRandom random) {
        return random.nextInt(10) < 4
                ? FAULT_RATES.get(random.nextInt(FAULT_RATES.size())) + ",seed=" + random.nextInt(1_000_000)
                : "";
    }

    /** Returns the words of the command line, or none if this operation has no command line. */
    public List<String> words() {
        return verb.equals("skep") ? List.of(argument.split(" +", -1)) : List.of();
    }

    /** Returns a new lifetime for the process of this operation. */
    public ProcessLifetime lifetime() {
        return kill == 0 ? ProcessLifetime.unlimited() : ProcessLifetime.killedAt(kill);
    }

    /** Returns whether neither a kill nor faults are aimed at this operation. */
    public boolean isUndisturbed() {
        return kill == 0 && faults.isEmpty();
    }

    /** Returns whether this is an apply with {@code -target} or {@code -exclude}. */
    public boolean isPartial() {
        return verb.equals("apply")
                && TopologyShape.parse(argument).planOptions().isPartial();
    }

    /** Returns the hosts that this operation passes to {@code -lost}. */
    public List<Address> lostHosts() {
        return switch (verb) {
            case "apply" -> TopologyShape.parse(argument).planOptions().lostHosts();
            case "destroy" -> argument.isBlank() ? List.of() : List.of(Address.of("host", argument));
            default -> List.of();
        };
    }

    /** Returns the options of a {@code destroy}. */
    public PlanOptions destroyOptions() {
        return new PlanOptions(
                List.of(),
                List.of(),
                List.of(),
                PlanOptions.Mode.DESTROY,
                /* forgetUnreachable= */ false,
                /* refresh= */ true,
                /* eraseVolumes= */ false,
                lostHosts());
    }

    Operation withoutFaults() {
        return new Operation(verb, argument, kill, "");
    }

    public Operation withoutKill() {
        return new Operation(verb, argument, 0, faults);
    }

    @Override
    public String toString() {
        return verb + " " + argument + " | kill=" + kill + " | faults=" + faults;
    }

    /** Parses the format of {@link #toString}. */
    public static Operation parse(String line) {
        String[] parts = line.split(" \\| ", -1);
        String[] verbAndArgument = parts[0].split(" ", 2);
        return new Operation(
                verbAndArgument[0],
                verbAndArgument.length > 1 ? verbAndArgument[1] : "",
                Integer.parseInt(parts[1].replace("kill=", "").strip()),
                parts[2].replaceFirst("faults=", "").strip());
    }
}
