package io.skep.cli.init;

import io.skep.cli.adopt.MachineText;
import io.skep.plans.files.GeneratedHcl;
import io.skep.plans.text.value.ValueText;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** A topology in HCL that makes a swarm of machines; {@code managers} are those of them that manage it. Pure. */
public record TopologyText(List<Machine> machines, List<Machine> managers) {

    /** The file, laid out. */
    public String of(String file) {
        StringBuilder text = new StringBuilder();
        List<Machine> waiting = new ArrayList<>(managers);
        TreeMap<String, String> labels = new TreeMap<>();
        for (Machine machine : machines) {
            String label = MachineText.label(machine.name(), labels);
            labels.put(label, machine.address());
            host(text, label, machine, waiting.remove(machine) ? "manager" : "worker");
        }
        text.append("swarm {}\n");
        return GeneratedHcl.format(file, text.toString());
    }

    private static void host(StringBuilder text, String label, Machine machine, String role) {
        text.append("host ").append(ValueText.quoted(label)).append(" {\ndriver \"generic\" {\n");
        line(text, "address", ValueText.quoted(machine.address()));
        machine.user().ifPresent(user -> line(text, "user", ValueText.quoted(user)));
        machine.key().ifPresent(key -> line(text, "key", ValueText.quoted(key)));
        if (!machine.usualPort()) {
            line(text, "port", Integer.toString(machine.port()));
        }
        machine.knownHosts().ifPresent(known -> line(text, "known_hosts", ValueText.quoted(known)));
        text.append("}\nengine {}\nswarm { role = ")
                .append(ValueText.quoted(role))
                .append(" }\n}\n\n");
    }

    private static void line(StringBuilder text, String name, String value) {
        text.append(name).append(" = ").append(value).append('\n');
    }
}
