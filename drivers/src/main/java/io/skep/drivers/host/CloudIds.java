package io.skep.drivers.host;

import io.skep.drivers.CloudIdSource;
import io.skep.drivers.registry.Drivers;
import io.skep.plans.core.model.Change;
import io.skep.plans.resource.CloudId;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Says which {@link CloudId} outputs a host has, and which of them a plan knows while it changes the host. */
public final class CloudIds {
    private CloudIds() {}

    /** Returns the names of those outputs that the driver in a {@code host} block does not have. */
    public static List<String> missingFrom(Entries block) {
        Map.Entry<String, Value> driver =
                Values.entriesOf(block, "driver").entries().firstEntry();
        Map<CloudId, CloudIdSource> ids = driver != null && driver.getValue() instanceof Entries settings
                ? Drivers.named(driver.getKey()).cloudIds(settings, "")
                : Map.of();
        return Stream.of(CloudId.values())
                .filter(id -> !ids.containsKey(id))
                .map(CloudId::output)
                .toList();
    }

    /** Returns the IDs that are certain after a change, given the spec and the outputs that the host has had so far. */
    static Entries planned(Change change, Observed observed, Entries storedSpec, Entries outputs) {
        return switch (change) {
            // A host whose firewall rules change may get another firewall, so that ID is known only after apply.
            case Change.Update update ->
                update.differences().stream()
                                .anyMatch(difference ->
                                        difference.path().matches("access\\[\"(ssh_from|open_ports|port)\".*"))
                        ? Entries.of(Map.of(CloudId.FIREWALL_ID.output(), Value.NOTHING))
                        : Entries.NONE;
            case Change.Replace replace -> ofNewMachine(change, replace.after(), storedSpec, outputs);
            case Change.Create create ->
                observed instanceof Observed.Absent
                        ? ofNewMachine(change, create.after(), storedSpec, outputs)
                        : Entries.NONE.with(CloudId.ZONE.output(), outputs.get(CloudId.ZONE.output()));
            case Change.NoOp _, Change.Delete _, Change.Forget _ -> Entries.NONE;
        };
    }

    /**
     * Returns the IDs that a new machine is certain to have. Either its settings spell an ID out, or the settings that
     * determine the ID are those of the previous machine, whose ID then still holds.
     */
    private static Entries ofNewMachine(Change change, Entries spec, Entries storedSpec, Entries outputs) {
        HostSpec after = HostSpec.of(change.address(), spec);
        HostSpec.Stored before = HostSpec.Stored.of(storedSpec);
        TreeMap<String, Value> known = new TreeMap<>();
        Drivers.named(after.driver()).cloudIds(after.settings(), after.name()).forEach((id, source) -> {
            if (source.settings().stream()
                    .map(after.settings()::get)
                    .noneMatch(value -> OpaqueValues.containsUnknown(value) || OpaqueValues.containsSecret(value))) {
                boolean kept = !source.settings().isEmpty()
                        && before.driver().equals(after.driver())
                        && source.settings().stream()
                                .allMatch(name -> after.settings()
                                        .get(name)
                                        .equals(before.merged().get(name)));
                source.value()
                        .or(() -> kept ? Values.textOf(outputs, id.output()) : Optional.empty())
                        .filter(text -> !text.isEmpty())
                        .ifPresent(text -> known.put(id.output(), Values.text(text)));
            }
        });
        return new Entries(known);
    }
}
