package io.skep.swarm.impact;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.hook.HookEvent;
import io.skep.plans.hook.Hooks;
import io.skep.plans.hook.RunHook;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A standalone container or a program that listens on a port of a host.
 *
 * @param port the number and the protocol, such as {@code 80/tcp}
 * @param user what messages call the container or the program
 * @param program the name of the process; empty for a container and for the kernel
 * @param blocksTasks whether it is certain that no task can bind the port as long as this holder runs
 */
record PortHolder(Address host, String port, String user, Optional<String> program, boolean blocksTasks) {
    private static final String UNIT = "unit";
    private static final String COMMAND = "command";

    static PortHolder container(Address host, String port, String name) {
        return new PortHolder(host, port, "container " + name, Optional.empty(), true);
    }

    String describe() {
        return user + " on " + host.label();
    }

    /**
     * Returns whether the plan is certain to stop the program before it starts a service. For example, the program is
     * nginx, and the service depends on a {@code unit} block for nginx with {@code running = false}.
     */
    boolean isStoppedBefore(Address service, PlanContext context) {
        return program.isPresent()
                && Stream.of(UNIT, Kinds.PACKAGE)
                        .flatMap(kind -> changedSettings(context, kind))
                        .filter(other -> context.dependencies(service).contains(other))
                        .anyMatch(setting -> stopsProgram(setting, context));
    }

    private boolean stopsProgram(Address setting, PlanContext context) {
        return context.spec(setting)
                .filter(spec -> turnsOff(spec) && namesProgram(setting, spec))
                .isPresent();
    }

    /** Returns whether the plan does anything on the host that could free the port. */
    boolean mayBeStoppedBy(PlanContext context) {
        boolean changesUnitOrCommand = Stream.of(UNIT, COMMAND)
                .flatMap(kind -> changedSettings(context, kind))
                .findAny()
                .isPresent();
        // A package without a spec has lost its block.
        boolean removesPackage = changedSettings(context, Kinds.PACKAGE)
                .anyMatch(setting ->
                        context.spec(setting).map(PortHolder::turnsOff).orElse(true));
        boolean replacesEngine = context.change(host.engine()) instanceof Change.Replace;
        return changesUnitOrCommand || removesPackage || replacesEngine || mayRunHook(context);
    }

    private boolean mayRunHook(PlanContext context) {
        Hooks hooks = Hooks.of(context);
        boolean changes = context.effects().interrupts(host)
                || Stream.of(host, host.node()).anyMatch(address -> !(context.change(address) instanceof Change.NoOp));
        return changes
                && Stream.of(HookEvent.values())
                        .anyMatch(event ->
                                !hooks.steps(event, host, RunHook.CREATE).isEmpty());
    }

    /** Returns the host settings of one kind that the plan changes on this host. */
    private Stream<Address> changedSettings(PlanContext context, String kind) {
        return context.addresses(kind).stream()
                .filter(setting -> !(context.change(setting) instanceof Change.NoOp))
                .filter(setting -> hostOf(setting, context).equals(host));
    }

    private static Address hostOf(Address setting, PlanContext context) {
        Entries spec = context.spec(setting).orElseGet(() -> context.storedSpec(setting));
        return Values.textOf(spec, Kinds.HOST)
                .map(name -> Address.parseReference(Kinds.HOST, name))
                .orElseGet(setting::host);
    }

    private static boolean turnsOff(Entries setting) {
        return Values.boolOf(setting, "absent").orElse(false)
                || Values.boolOf(setting, "masked").orElse(false)
                || !Values.boolOf(setting, "running").orElse(true);
    }

    /**
     * Compares only the start of a name, because the kernel truncates a process's name and a unit's name has a suffix.
     */
    private boolean namesProgram(Address setting, Entries spec) {
        List<String> names = setting.is(Kinds.PACKAGE)
                ? Values.textsOf(spec, "names")
                : List.of(Values.textOf(spec, "name").orElseGet(setting::name));
        return names.stream().anyMatch(name -> name.startsWith(program.orElseThrow()));
    }
}
