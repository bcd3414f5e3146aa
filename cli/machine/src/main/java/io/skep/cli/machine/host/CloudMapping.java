package io.skep.cli.machine.host;

import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.cloud.MachineCloud;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.drivers.Driver;
import io.skep.drivers.ExternalHosts;
import io.skep.drivers.registry.Drivers;
import io.skep.plans.failure.UserError;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Maps one of Docker Machine's cloud drivers to skep's own driver for that cloud. */
record CloudMapping(MachineContext context, MachineCloud cloud) implements DriverMapping {

    private record Account(String driverName, Map<String, String> environment) {}

    /** Machines with the same credentials share a driver, and so its login and its rate limit. */
    private static final Map<Account, Driver> DRIVERS = new ConcurrentHashMap<>();

    @Override
    public List<MachineFlag> flags() {
        return cloud.flags().all();
    }

    @Override
    public void configure(MachineConfig machine, ParsedArguments arguments) {
        cloud.flags().store(machine, arguments);
        cloud.complete(machine, context.environment());
        machine.assignLineage();
    }

    @Override
    public Driver driver(MachineConfig machine) {
        Account account =
                new Account(cloud.skepDriver(), Map.copyOf(cloud.environment(machine, context.environment())));
        Driver driver = DriverClient.callOrFail("", () -> DRIVERS.computeIfAbsent(account, CloudMapping::load));
        return new CloudMachineDriver(context.store(), cloud, machine, driver);
    }

    private static Driver load(Account account) {
        if (Drivers.named(account.driverName()) instanceof ExternalHosts driver) {
            return driver.withEnvironment(account.environment());
        }
        throw new UserError(
                "The driver \"" + account.driverName()
                        + "\" in ~/.skep/drivers replaces skep's own, and cannot manage Docker Machine's machines. Move it away.");
    }

    @Override
    public Entries settings(MachineConfig machine) {
        return cloud.settings(
                machine, cloud.flags().settings(machine), context.store().directory(machine.name()));
    }

    /** Also checks the schema's choices, because these settings do not come from a topology. */
    @Override
    public List<String> preCreateProblems(MachineConfig machine) {
        List<String> problems = new ArrayList<>(DriverMapping.super.preCreateProblems(machine));
        Entries settings = settings(machine);
        for (Attribute attribute : driver(machine).settings().attributes()) {
            if (attribute.type() instanceof Type.OneOf(List<String> choices)) {
                Values.textOf(settings, attribute.name())
                        .filter(value -> !choices.contains(value))
                        .ifPresent(value -> problems.add(attribute.name() + ": \"" + value + "\" is not one of "
                                + String.join(", ", choices) + "."));
            }
        }
        return problems;
    }

    @Override
    public void importFiles(MachineConfig machine) {
        cloud.suppliedKey(machine).ifPresent(key -> {
            Path directory = context.store().directory(machine.name());
            for (String suffix : List.of("", ".pub")) {
                context.store().importKey(Path.of(key + suffix), directory.resolve(MachineCloud.KEY_FILE + suffix));
            }
        });
    }

    @Override
    public boolean restartsOverSsh() {
        return cloud.restartsOverSsh();
    }
}
