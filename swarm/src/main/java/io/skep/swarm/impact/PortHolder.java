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
 * A standalone container or a program that has a port on a host.
 *
 * @param port such as {@code 80/tcp}
 * @param user what it is called in messages
 * @param program the name of the process, unless it is a container or the kernel
 * @param blocksTasks whether it is certain that no task can bind the port meanwhile
 */
record PortHolder(Address host, String port, String user, Optional<String> program, boolean blocksTasks) {
    private static final String UNIT = "unit";
    private static final String COMMAND = "command";

    String describe() {
        return user + " on " + host.label();
    }

    /** Returns whether the plan stops a unit or removes a package that has the program's name, before it starts a service. */
    boolean isStoppedBefore(Address service, PlanContext context) {
        return program.isPresent()
                && Stream.of(UNIT, Kinds.PACKAGE)
                        .flatMap(kind -> changedSettings(context, kind))
                        .filter(setting -> context.dependencies(service).contains(setting))
                        .anyMatch(setting -> context.spec(setting)
                                .filter(spec -> ends(spec) && namesProgram(setting, spec))
                                .isPresent());
    }

    /** Returns whether the plan does anything on the host that could free the port. */
    boolean mayBeStoppedBy(PlanContext context) {
        return Stream.of(UNIT, COMMAND)
                        .anyMatch(
                                kind -> changedSettings(context, kind).findAny().isPresent())
                || changedSettings(context, Kinds.PACKAGE)
                        .anyMatch(setting ->
                                context.spec(setting).map(PortHolder::ends).orElse(true))
                || mayRunHook(context)
                || context.change(host.engine()) instanceof Change.Replace;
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

    private Stream<Address> changedSettings(PlanContext context, String kind) {
        return context.addresses(kind).stream()
                .filter(setting -> !(context.change(setting) instanceof Change.NoOp))
                .filter(setting -> Values.textOf(
                                context.spec(setting).orElseGet(() -> context.storedSpec(setting)), Kinds.HOST)
                        .map(name -> Address.parseReference(Kinds.HOST, name))
                        .orElseGet(setting::host)
                        .equals(host));
    }

    private static boolean ends(Entries setting) {
        return Values.boolOf(setting, "absent").orElse(false)
                || Values.boolOf(setting, "masked").orElse(false)
                || !Values.boolOf(setting, "running").orElse(true);
    }

    /** The kernel cuts a process's name short, and a unit's has a suffix. */
    private boolean namesProgram(Address setting, Entries spec) {
        List<String> names = setting.is(Kinds.PACKAGE)
                ? Values.textsOf(spec, "names")
                : List.of(Values.textOf(spec, "name").orElseGet(setting::name));
        return names.stream().anyMatch(name -> name.startsWith(program.orElseThrow()));
    }
}
