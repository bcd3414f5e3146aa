package io.skep.cli.init;

import io.skep.drivers.generic.inventory.HostBlockWriter;
import io.skep.drivers.generic.inventory.InventoryHost;
import io.skep.plans.files.GeneratedFiles;
import io.skep.plans.text.value.ValuePrinter;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Renders an HCL topology that forms a swarm of the given machines, with {@code managers} as its managers. Has no side
 * effects.
 */
public record InitialTopology(List<InventoryHost> machines, List<InventoryHost> managers) {

    /**
     * Returns the topology as formatted HCL.
     *
     * @param file the name of the file that the topology will be written to
     */
    public String render(String file) {
        StringBuilder text = new StringBuilder();
        List<InventoryHost> remainingManagers = new ArrayList<>(managers);
        TreeMap<String, String> labels = new TreeMap<>();
        for (InventoryHost machine : machines) {
            String label = HostBlockWriter.uniqueLabel(machine.name(), labels);
            labels.put(label, machine.address());
            appendHost(text, label, machine, remainingManagers.remove(machine) ? "manager" : "worker");
        }
        text.append("swarm {}\n");
        return GeneratedFiles.format(file, text.toString());
    }

    private static void appendHost(StringBuilder text, String label, InventoryHost machine, String role) {
        text.append("host ").append(ValuePrinter.quote(label)).append(" {\ndriver \"generic\" {\n");
        appendAttribute(text, "address", ValuePrinter.quote(machine.address()));
        machine.user().ifPresent(user -> appendAttribute(text, "user", ValuePrinter.quote(user)));
        machine.key().ifPresent(key -> appendAttribute(text, "key", ValuePrinter.quote(key)));
        if (!machine.hasDefaultPort()) {
            appendAttribute(text, "port", Integer.toString(machine.port()));
        }
        machine.knownHosts()
                .ifPresent(knownHosts -> appendAttribute(text, "known_hosts", ValuePrinter.quote(knownHosts)));
        text.append("}\nengine {}\nswarm { role = ")
                .append(ValuePrinter.quote(role))
                .append(" }\n}\n\n");
    }

    private static void appendAttribute(StringBuilder text, String name, String value) {
        text.append(name).append(" = ").append(value).append('\n');
    }
}
