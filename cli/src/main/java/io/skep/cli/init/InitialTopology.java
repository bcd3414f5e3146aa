package io.skep.cli.init;

import io.skep.cli.adopt.HostBlockWriter;
import io.skep.plans.files.GeneratedHcl;
import io.skep.plans.text.value.ValuePrinter;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Renders an HCL topology that forms a swarm of the given machines, with {@code managers} as its managers. Has no side
 * effects.
 */
public record InitialTopology(List<InventoryHost> machines, List<InventoryHost> managers) {

    /** Returns the formatted content of the file. */
    public String of(String file) {
        StringBuilder text = new StringBuilder();
        List<InventoryHost> waiting = new ArrayList<>(managers);
        TreeMap<String, String> labels = new TreeMap<>();
        for (InventoryHost machine : machines) {
            String label = HostBlockWriter.label(machine.name(), labels);
            labels.put(label, machine.address());
            host(text, label, machine, waiting.remove(machine) ? "manager" : "worker");
        }
        text.append("swarm {}\n");
        return GeneratedHcl.format(file, text.toString());
    }

    private static void host(StringBuilder text, String label, InventoryHost machine, String role) {
        text.append("host ").append(ValuePrinter.quoted(label)).append(" {\ndriver \"generic\" {\n");
        line(text, "address", ValuePrinter.quoted(machine.address()));
        machine.user().ifPresent(user -> line(text, "user", ValuePrinter.quoted(user)));
        machine.key().ifPresent(key -> line(text, "key", ValuePrinter.quoted(key)));
        if (!machine.usualPort()) {
            line(text, "port", Integer.toString(machine.port()));
        }
        machine.knownHosts().ifPresent(known -> line(text, "known_hosts", ValuePrinter.quoted(known)));
        text.append("}\nengine {}\nswarm { role = ")
                .append(ValuePrinter.quoted(role))
                .append(" }\n}\n\n");
    }

    private static void line(StringBuilder text, String name, String value) {
        text.append(name).append(" = ").append(value).append('\n');
    }
}
